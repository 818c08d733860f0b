package static

// bundle.ts lists the bundles. It needs npm packages, which the first step installs. A plain go build needs
// neither step, because dist is committed.

//go:generate make --directory=.. --no-print-directory node-modules
//go:generate ../scripts/node.sh run bundle.ts dist
