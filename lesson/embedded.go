//go:build !dev || js

package lesson

import "embed"

//go:embed course outages challenges rules
var embedded embed.FS
