//go:build !js

package textfile

import "golang.org/x/text/encoding/simplifiedchinese"

func decodeGB18030(raw []byte) ([]byte, error) { return decode(raw, simplifiedchinese.GB18030) }
