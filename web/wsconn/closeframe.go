package wsconn

import "encoding/binary"

// closeFinder follows the frames that the library writes, in pieces of any size, until it has seen a whole Close frame.
type closeFinder struct {
	header    [10]byte // of the current frame: RFC 6455, section 5.2. A server's frames have no mask.
	headerLen int      // bytes of the header so far
	payload   uint64   // bytes of the current frame that are still to come
	found     bool
}

// scan returns the part of p that doesn't come after a Close frame.
func (f *closeFinder) scan(p []byte) []byte {
	const opcodeBits, opcodeClose = 0x0f, 0x8
	i := 0
	for i < len(p) && !f.found {
		if f.payload > 0 {
			n := min(f.payload, uint64(len(p)-i))
			f.payload -= n
			i += int(n)
		} else {
			f.header[f.headerLen] = p[i]
			f.headerLen++
			i++
			if !f.endHeader() {
				continue
			}
		}
		f.found = f.payload == 0 && f.header[0]&opcodeBits == opcodeClose
	}
	return p[:i]
}

// endHeader starts the payload if the header is complete.
func (f *closeFinder) endHeader() bool {
	switch length := f.header[1]; {
	case f.headerLen == 2 && length < length16:
		f.payload = uint64(length)
	case f.headerLen == 4 && length == length16:
		f.payload = uint64(binary.BigEndian.Uint16(f.header[2:]))
	case f.headerLen == len(f.header):
		f.payload = binary.BigEndian.Uint64(f.header[2:])
	default:
		return false
	}
	f.headerLen = 0
	return true
}
