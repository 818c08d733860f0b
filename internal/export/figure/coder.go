package figure

import "math/bits"

// coder is an adaptive binary arithmetic coder for integers. It learns which values are common in each context, so a
// predictable one takes a small fraction of a bit. static/src/trace/decoder.ts mirrors it.
type coder struct {
	out       []byte
	low, high uint32
	models    map[int]*bitModel
}

// bitModel estimates the probability of a 1, in 65536ths.
type bitModel struct{ one, seen int }

const (
	// modelsPerContext has room for 64 lengths, each with one model for the length and seven for the leading bits.
	modelsPerContext = 512
	leadingBits      = 3
	// maxSeen limits a model's memory, so that it keeps adapting.
	maxSeen = 250
	even    = 1 << 15
)

func newCoder() *coder { return &coder{high: 1<<32 - 1, models: map[int]*bitModel{}} }

// put writes the length of a number in unary, and then its bits without the leading 1.
func (c *coder) put(context int, value uint64) {
	first, length := context*modelsPerContext, bits.Len64(value)
	for n := 0; n <= length; n++ {
		c.modeled(first+8*n, n < length)
	}
	for rest := length - 2; rest >= 0; rest-- {
		bit := value>>rest&1 == 1
		if known := value >> (rest + 1); known < 1<<leadingBits {
			c.modeled(first+8*length+int(known), bit)
		} else {
			c.bit(even, bit)
		}
	}
}

func (c *coder) putSigned(context int, value int64) { c.put(context, uint64(value<<1^value>>63)) }

func (c *coder) modeled(key int, bit bool) {
	m := c.models[key]
	if m == nil {
		m = &bitModel{one: even}
		c.models[key] = m
	}
	c.bit(m.one, bit)
	target := 0
	if bit {
		target = 1<<16 - 1
	}
	m.one += 2 * (target - m.one) / (2*m.seen + 3)
	m.seen = min(m.seen+1, maxSeen)
}

func (c *coder) bit(one int, bit bool) {
	middle := c.low + uint32(uint64(c.high-c.low)*uint64(one)>>16)
	if bit {
		c.high = middle
	} else {
		c.low = middle + 1
	}
	for c.low>>24 == c.high>>24 {
		c.out = append(c.out, byte(c.low>>24))
		c.low, c.high = c.low<<8, c.high<<8|0xff
	}
}

// bytes returns all that has been written. The decoder reads zeros after the end.
func (c *coder) bytes() []byte { return append(c.out[:len(c.out):len(c.out)], byte(c.high>>24)) }
