// For tests: `make test` sets SHORT, which works like Go's -short. Tests then try fewer seeds, and the longest are left to CI.

export const isShort: boolean = Boolean(process.env["SHORT"]);
