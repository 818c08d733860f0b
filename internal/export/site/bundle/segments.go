package bundle

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"slices"
)

// The parts of the WebAssembly binary format that mergeSegments reads.
const (
	headerSize       = 8
	dataSection      = 11
	dataCountSection = 12
	opI32Const       = 0x41
	opEnd            = 0x0b
)

// maxGap is the longest run of zeros that stays inside a segment.
const maxGap = 64

var errModule = errors.New("the engine is not a WebAssembly module of the expected form")

// segment initializes memory at an address.
type segment struct {
	address int
	data    []byte
}

// mergeSegments returns a module that initializes the same memory with fewer data segments. Go's linker leaves out runs of zeros
// by writing 100,000 segments, whose addresses compress much worse than the zeros.
func mergeSegments(module []byte) ([]byte, error) {
	r := &reader{rest: module}
	merged := slices.Clone(r.take(headerSize))
	for len(r.rest) > 0 && !r.failed {
		id := r.number()
		body := r.take(r.number())
		switch id {
		case dataCountSection: // only in a module whose code refers to segments
			return nil, errModule
		case dataSection:
			segments, err := readSegments(body)
			if err != nil {
				return nil, err
			}
			body = writeSegments(merge(segments))
		}
		merged = append(binary.AppendUvarint(append(merged, byte(id)), uint64(len(body))), body...)
	}
	if r.failed {
		return nil, errModule
	}
	return merged, nil
}

// readSegments returns the segments in the order of their addresses.
func readSegments(section []byte) ([]segment, error) {
	r := &reader{rest: section}
	var all []segment
	for range r.number() {
		start, address, end := r.take(2), r.number(), r.number()
		all = append(all, segment{address, r.take(r.number())})
		if r.failed || !bytes.Equal(start, []byte{0, opI32Const}) || end != opEnd {
			return nil, errModule
		}
	}
	slices.SortFunc(all, func(a, b segment) int { return cmp.Compare(a.address, b.address) })
	for i := 1; i < len(all); i++ {
		if all[i-1].address+len(all[i-1].data) > all[i].address {
			return nil, errModule
		}
	}
	return all, nil
}

func merge(segments []segment) (merged []segment) {
	for _, s := range segments {
		if len(merged) > 0 {
			last := &merged[len(merged)-1]
			if gap := s.address - last.address - len(last.data); gap <= maxGap {
				last.data = append(append(last.data, make([]byte, gap)...), s.data...)
				continue
			}
		}
		merged = append(merged, segment{s.address, slices.Clone(s.data)})
	}
	return merged
}

func writeSegments(segments []segment) []byte {
	section := binary.AppendUvarint(nil, uint64(len(segments)))
	for _, s := range segments {
		section = binary.AppendUvarint(append(section, 0, opI32Const), uint64(s.address))
		if last := &section[len(section)-1]; *last&0x40 != 0 { // an address is signed, and this bit would make it negative
			*last |= 0x80
			section = append(section, 0)
		}
		section = append(binary.AppendUvarint(append(section, opEnd), uint64(len(s.data))), s.data...)
	}
	return section
}

type reader struct {
	rest   []byte
	failed bool
}

func (r *reader) number() int {
	value, size := binary.Uvarint(r.rest)
	if size <= 0 || value >= 1<<31 {
		r.failed = true
		return 0
	}
	r.rest = r.rest[size:]
	return int(value)
}

func (r *reader) take(size int) (taken []byte) {
	if size > len(r.rest) {
		r.failed = true
		return nil
	}
	taken, r.rest = r.rest[:size], r.rest[size:]
	return taken
}
