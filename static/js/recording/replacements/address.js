// @ts-check
export * from '../../address.js';

/** A recording reads its address but never writes it. That would fail in a frame with `srcdoc` or a data: URL. */
export function keepAsked() {}
