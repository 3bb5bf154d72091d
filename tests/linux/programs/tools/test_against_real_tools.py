"""Each line runs in a container and, in a temporary directory, with the real BusyBox or GNU tool.

Both must give the same output, errors and exit status, and leave the same files. ` ; ` separates commands, and a leading
`sorted:` says that the real tool's order depends on the file system.
"""

import os
import shlex
import shutil
import stat
import subprocess

import pytest

from core.kubernetes.runtime.records import User
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.inodes import DIRECTORY, FILE, SYMLINK, Inode
from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.tools.container import BUSYBOX, GNU

OLD = 1_000_000_000
FILES = {
    "a": ("one\n\n\n\ttwo\x01\xe9\nthree", 0o644),
    "b.txt": ("x" * 5000, 0o600),
    "empty": ("", 0o644),
    "run": ("#!/bin/sh\n", 0o755),
    ".hidden": ("h\n", 0o644),
    "d/one.txt": ("1\n", 0o644),
    "d/e/Two.TXT": ("22\n", 0o640),
}
FOLDERS = ("d", "d/e", "void")
LINKS = {"link": "a", "dlink": "d", "broken": "nowhere"}
INPUT = "a b\n 'c d' e\\ f\n\ng $NAME ${NAME}x $OTHER\n"

BOTH = r"""
cat a link - empty
cat -n a
cat -b a
cat -A a
cat -v a
cat absent d a
ls
ls -a ; ls -A ; ls -r ; ls -F ; ls -p
ls -R
ls d a absent void
ls -d d dlink . ; ls dlink ; ls broken
ls -C ; ls -x ; ls -CF d void
ls -ln a b.txt run ; ls -lnh b.txt a ; ls -ln d/e void ; ls -lnh d/e
ls -S a b.txt empty ; ls -t b.txt a
ls -n --full-time a
mkdir new d a/x absent/x
mkdir -p x/y/z d a/x ; mkdir -pv p//q/ ; mkdir -p a
mkdir -m 700 x ; mkdir -pm u=rwx,g=rx,o= y/z ; mkdir -m bad w
touch new absent/x ; touch -c other
touch -t 202001020304.05 a ; touch -r a new ; touch -d '2021-02-03 04:05:06' run ; stat -c %Y a new run
touch -d nonsense a
rm a link absent d ; rm -f absent a/x
rm -r d dlink ; rm -rf . ; rm -v run ; rm -rv void
rmdir void d a absent
mkdir -p x/y/z ; rmdir -pv x/y/z
unlink a ; unlink d
ln -s a new ; ln -s b.txt link ; ln -sf b.txt link ; ln -sv ../a d ; ln -sfn void dlink
cp a new ; cp run link d ; cp -v a other
cp d new ; cp absent new ; cp a a ; cp a absent/x
cp -r d new ; cp -r d void ; cp -r d/. x ; cp -r d/ y
cp -a link broken d void ; cp -p a new ; stat -c %Y new void/d/one.txt
cp -rL dlink new ; cp -r dlink other ; cp -P link third
cp -n a run ; cp -u a b.txt ; cp -t void a run ; cp -rT d void
mv a new ; mv run link d ; mv d void ; mv -n new b.txt
mv absent new ; mv d d/e ; mv d a ; mv a absent/x
mv -v a new ; mv -T d void
chmod 600 a ; chmod u+x,go-r empty ; chmod -x run ; chmod a=r,u+w b.txt ; chmod +x .hidden
chmod -R go= d ; chmod -R g+rX d ; chmod 1777 void ; chmod g=u a ; chmod u+s run
chmod 9 a ; chmod 644 absent ; chmod -v 600 a ; chmod -c 600 a link
chown no-such-user a ; chown :no-such-group a ; chgrp no-such-group a ; chown 0 absent
stat -c '%n %s %a %A %F %f %h %Y %y' a empty run ; stat -c '%N %F %s' link a ; stat -Lc '%F %5s|%-5a|' link
stat -c %h d void absent
readlink link ; readlink a ; readlink -n dlink ; readlink -f dlink/e/../one.txt
realpath link d/.. absent/x
basename /x/y.txt ; basename /x/y.txt .txt ; basename x/ ; basename / ; basename .txt .txt ; basename -s .c a.c b.c
dirname /x/y ; dirname x ; dirname /x ; dirname x/y// ; dirname /
sorted: find
sorted: find d/ absent a
sorted: find . -name '*.txt' ; find . -iname '*.txt' ; find . -name '[a-b]*' ; find . -name '[!.a-d]???'
sorted: find . -type d ; find . -type l ; find -L . -type f ; find -H dlink
sorted: find . -maxdepth 1 -type f ; find . -mindepth 2 ; find . -maxdepth 0
sorted: find . -path ./d -prune -o -type f -print
sorted: find . ( -name a -o -name run ) ! -perm 755 ; find . -perm -u+x -type f ; find . -type f -perm /044
sorted: find . -empty ; find . -type f -size +4k ; find . -size 2c ; find . -type f -size -1
sorted: find . -type f -mtime +30 ; find . -type f -mmin -5 ; find . -regex '.*/o.*t'
sorted: find d -type f -exec cat {} \; ; find d/e -type f -exec basename {} + ; find a -print0
find d/e -depth ; find a run -print -quit
find . -name ; find . -type x
du a b.txt absent ; du -h b.txt ; du -c a b.txt ; du -m b.txt
sorted: du d ; du -a d ; du -sh d ; du -d 0 d
dd if=a of=new status=none ; dd if=a bs=2 skip=1 count=3 status=none ; dd if=absent
dd if=a of=b.txt bs=4 seek=2 status=none ; dd if=empty of=run conv=notrunc status=none
dd if=/dev/zero of=new bs=1M count=2 status=noxfer ; dd if=b.txt of=/dev/null status=noxfer
dd bs=1 skip=2 count=4 status=none ; dd if=a bs=x
truncate -s 3 a ; truncate -s 1K new ; truncate -c -s 1 absent ; truncate -s x a
gzip a ; zcat a.gz ; gunzip a.gz ; gunzip a ; gunzip absent
gzip -k run ; gzip run ; gzip -t run.gz ; gzip -dc run.gz ; gzip -df run.gz
gzip -dc a
tar cf t a link run void ; tar tf t ; tar xvf t -C d ; rm t
tar -czf t d ; tar -xzf t -C void ; tar xzf t -C void --strip-components=2 ; rm t
tar cvf t d/e a absent ; tar xOf t a ; tar xf t -C void d/e ; rm t
tar xf absent ; tar tf a
date -d @1700000000 ; date -u -d @0 -R ; date -d @1700000000 -I ; date -d @1700000000 -Iseconds ; date -r a +%s
date -d '2024-02-03 04:05' '+%c|%x|%X|%r|%-d|%_m|%^a|%e|%j|%U|%W|%V|%G|%y|%C|%u|%w|%k|%l|%P|%B|%A|%z|%Z|%%|%Q|%:z|%3N'
date -d 2023-01-01 '+%F %T %U %W %V %g' ; date -d nonsense ; date -d '2023-13-01' ; date -r absent
env -i A=1 B=2 ; env -i A=1 env -u A C=3 ; env absent ; env ./a
sleep x ; sleep 0 0.0
timeout 5 cat run ; timeout 5 absent
xargs ; xargs -n 2 ; xargs -I @ basename x@y ; xargs -0 basename ; xargs -t -n 9 true
xargs false ; xargs absent
id no-such-user ; uname -s ; tty
"""
# Debian builds BusyBox without some applets and options that the images have.
ONLY_GNU = r"""
cat -s a ; cat -E a ; rm ; cp a ; mkdir ; rm -d void
cp b.txt a ; cp a link ; cp a run b.txt ; cp -r d a ; mv a a
ls -X ; ls --group-directories-first ; ls -gon a
install a new ; install -m 640 -D run x/y/z ; install -d p/q ; install absent new
realpath absent ; realpath -e absent ; realpath -m absent/../dlink/x ; readlink -e broken ; readlink -f broken
sorted: find d -type f -printf '%p %f %h %s %m %y %d %P\n' ; find . -nonsense
truncate -s +2 a ; truncate -s -1K b.txt ; mktemp x ; mktemp absent/XXXXXX
date -d '2024-01-31 + 1 month' +%F ; date -d '2024-03-01T10:00:00Z 2 days ago' ; date -d '2024-03-01 10:00 +0200' +%T
date -d 'Tue, 05 Mar 2024 06:07:08 GMT' --rfc-3339=seconds ; env TZ=EST5 date -d @0 ; date -d '@1.5' +%N
date -d 'Jan  2 00:00:05 1970 GMT' +%s
printenv NAME absent ; nice -n 5 cat run ; nice absent ; nohup absent ; timeout 0.01 sleep 5
find d -name '*.txt' -delete ; find void -delete
sorted: tar czf t --exclude '*.txt' d ; tar tf t ; rm t
tar --numeric-owner -cf t a run ; tar -tvf t ; rm t
xargs -L 1 ; xargs -d '\n' -n 1
"""


def cases():
    both, gnu = BOTH.strip().split("\n"), ONLY_GNU.strip().split("\n")
    return [(BUSYBOX, line) for line in both] + [(GNU, line) for line in both + gnu]


def fixture():
    uid, gid = os.getuid(), os.getgid()
    tree = {name: Inode(DIRECTORY, "", 0o755, uid, gid, OLD) for name in FOLDERS}
    tree |= {name: Inode(FILE, data, mode, uid, gid, OLD) for name, (data, mode) in FILES.items()}
    return tree | {name: Inode(SYMLINK, target, 0o777, uid, gid, OLD) for name, target in LINKS.items()}


def run_really(flavor, commands, folder):
    for name, inode in fixture().items():
        path = folder / name
        if inode.kind == SYMLINK:
            path.symlink_to(inode.data)
            continue
        path.mkdir() if inode.kind == DIRECTORY else path.write_bytes(to_bytes(inode.data))
        path.chmod(inode.mode)
        os.utime(path, (OLD, OLD))
    env, results = {"PATH": "/usr/bin:/bin", "LC_ALL": "C", "TZ": "UTC", "NAME": "value"}, []
    for argv in commands:
        prefix = [shutil.which("busybox")] * (flavor == BUSYBOX)
        done = subprocess.run(
            prefix + argv, cwd=folder, env=env, input=INPUT.encode(), capture_output=True, umask=0o022
        )
        results.append((from_bytes(done.stdout).replace(str(folder), "/w"), from_bytes(done.stderr), done.returncode))
    tree = {}
    for path in folder.rglob("*"):
        data = os.readlink(path) if path.is_symlink() else None if path.is_dir() else from_bytes(path.read_bytes())
        tree[f"/w/{path.relative_to(folder)}"] = (data, stat.S_IMODE(path.lstat().st_mode))
    return results, tree


def run_simulated(flavor, commands):
    uid, gid = os.getuid(), os.getgid()
    box = Node().idle(flavor, cwd="/w", env={"NAME": "value"}, user=User(uid, gid, (gid,)))
    overlay = box.task.overlay
    overlay.put("/w", Inode(DIRECTORY, "", 0o755, uid, gid))
    for name, inode in fixture().items():
        overlay.put(f"/w/{name}", inode)
    results = [tuple(box.exec(*argv, stdin=INPUT)) for argv in commands]
    found = list(box.task.overlay.walk("/w"))[1:]
    return results, {
        path: (None if inode.kind == DIRECTORY else inode.data + "\0" * inode.zeros, inode.mode)
        for path, inode in found
    }


@pytest.mark.parametrize(("flavor", "line"), cases())
@pytest.mark.system
def test_a_tool_behaves_like_the_real_one(flavor, line, tmp_path):
    commands = [shlex.split(each) for each in line.removeprefix("sorted: ").split(" ; ")]
    (real, real_tree), (simulated, tree) = run_really(flavor, commands, tmp_path), run_simulated(flavor, commands)
    if line.startswith("sorted: "):
        real, simulated = ([(sorted(out.split("\n")), *rest) for out, *rest in each] for each in (real, simulated))
    assert [
        (argv, ours, theirs) for argv, ours, theirs in zip(commands, simulated, real, strict=True) if ours != theirs
    ] == []
    assert tree == real_tree
