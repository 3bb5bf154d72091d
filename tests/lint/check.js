// Runs ESLint, Prettier and tsc from the repository's root. With --fix, the first two rewrite the files.
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const here = import.meta.dirname;
const shouldFix = process.argv.includes('--fix');
const lines = readFileSync(join(here, 'exempt.txt'), 'utf8').split('\n');
const exempt = lines.filter((line) => line && !line.startsWith('#'));
const files = globSync('**/*.{js,mjs,cjs}', { exclude: ['**/node_modules/**', 'dist/**', ...exempt] });

const COMMANDS = [
  ['eslint', '--config', join(here, 'eslint.config.js'), '--max-warnings=0', ...(shouldFix ? ['--fix'] : []), ...files],
  ['prettier', '--print-width=120', '--single-quote', '--log-level=warn', shouldFix ? '--write' : '--check', ...files],
  ['tsc', '--project', 'tsconfig.json'],
];

for (const [program, ...options] of COMMANDS) {
  const { status } = spawnSync(join(here, 'node_modules', '.bin', program), options, { stdio: 'inherit' });
  if (status !== 0) {
    console.error(`${program} failed.`);
    process.exitCode = 1;
  }
}
