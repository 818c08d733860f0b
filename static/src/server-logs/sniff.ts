// Tells our own trace format from anything else, so that ordinary traces never load the log importer.

/** How much of a file `isOwnTrace` needs. */
export const sniffLength = 64 << 10;

/** isOwnTrace reports whether text has a JSON trace line or a line in the dslogs.py format. */
export function isOwnTrace(text: string): boolean {
  return (/"t\\?" ?:/.test(text) && /"server\\?" ?:/.test(text)) || /^\d{4,9} [A-Z][A-Z0-9]{2,4} S\d/m.test(text);
}
