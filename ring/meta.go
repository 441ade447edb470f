package ring

import "encoding/binary"

const (
	metaFormat = 1
	// maxMeta is the maximum size of an encoded meta in bytes. memberlist panics above 512 bytes,
	// and later versions of this program need room for more fields.
	maxMeta = 400
	// protocolShift is the first bit of the protocol in the flags.
	protocolShift = 16
)

// meta describes a node to all other nodes. It contains only what changes rarely, because after
// each change every node checks again which nodes own which extents.
type meta struct {
	fingerprint       Fingerprint
	site, name, url   string
	build             string
	peerPort          uint16
	weight            uint8
	placement         uint8
	mayLead, draining bool
	converts          Converts
	scalesPhotos      bool
	programs          Programs
	excluded          bool
	protocol          int
}

// Converts says what a node can do with ffmpeg.
type Converts struct {
	Sound, Picture, ToneMap bool   // each needs the one before
	Speed                   uint16 // of its encoder, in percent of the speed at which a film plays
	MP3                     bool   // needs Sound
	Machine                 Machine
}

// Machine has what limits converting besides the encoder.
type Machine struct {
	ProcessorSpeed uint16 // like Converts.Speed
	Threads        uint8
	MemoryMiB      uint32
}

// Programs has ids for the ffmpeg and the vips of a node, which change when the program does. 0 means that the node
// lacks the program.
type Programs struct{ FFmpeg, Vips uint32 }

// SetPrograms tells the other nodes which programs this node has.
func (r *Ring) SetPrograms(p Programs) { r.editMeta(func(m *meta) { m.programs = p }) }

// SetConverts tells the other nodes what this node can convert.
func (r *Ring) SetConverts(c Converts) { r.editMeta(func(m *meta) { m.converts = c }) }

// SetScalesPhotos tells the other nodes that this node has vips.
func (r *Ring) SetScalesPhotos() { r.editMeta(func(m *meta) { m.scalesPhotos = true }) }

// SetExcluded tells the other nodes whether this node has another library or protocol than the leader. Such a node owns no extents.
func (r *Ring) SetExcluded(excluded bool) { r.editMeta(func(m *meta) { m.excluded = excluded }) }

// Protocol returns Options.Protocol.
func (r *Ring) Protocol() int { return r.o.Protocol }

// ProtocolOf returns the Options.Protocol of a member, and 0 for any other node.
func (r *Ring) ProtocolOf(id NodeID) int {
	r.members.mu.Lock()
	defer r.members.mu.Unlock()
	if n := r.members.byID[id]; n != nil {
		return n.protocol
	}
	return 0
}

// isExcluded reports whether this node must not work with a member. The caller holds the lock.
func (r *memberTable) isExcluded(n *memberRecord) bool {
	return n.excluded || n.protocol != r.byID[r.self].protocol
}

// usedWeight returns the weight that counts now. It is also the one in gossip.
func (m *meta) usedWeight() uint8 {
	if m.excluded {
		return 0
	}
	return m.weight
}

func (m *meta) encode() []byte {
	flags, hasPrograms := uint64(m.protocol)<<protocolShift, m.programs != Programs{}
	c := m.converts
	bits := []bool{ // nodes of all protocols read these, so a bit never gets another meaning; 7, 8 and 11 are used up
		0: m.mayLead, 1: m.draining, 2: c.Sound, 3: c.Picture, 4: c.ToneMap, 5: m.scalesPhotos, 6: hasPrograms, 9: c.MP3, 10: m.excluded,
		12: c.Machine != Machine{},
	}
	for bit, set := range bits {
		if set {
			flags |= 1 << bit
		}
	}
	b := append([]byte{metaFormat}, m.fingerprint[:]...)
	for _, s := range []string{m.site, m.name, m.url, m.build} {
		b = appendText(b, s)
	}
	for _, v := range []uint64{uint64(m.peerPort), uint64(m.usedWeight()), uint64(m.placement), flags} {
		b = binary.AppendUvarint(b, v)
	}
	if m.converts.Sound { // it is set after the check of the length, and fits into the room above maxMeta
		b = binary.AppendUvarint(b, uint64(m.converts.Speed))
	}
	if hasPrograms { // they also fit into that room
		b = binary.AppendUvarint(binary.AppendUvarint(b, uint64(m.programs.FFmpeg)), uint64(m.programs.Vips))
	}
	if bits[12] {
		for _, v := range []uint64{uint64(c.Machine.ProcessorSpeed), uint64(c.Machine.Threads), uint64(c.Machine.MemoryMiB)} {
			b = binary.AppendUvarint(b, v)
		}
	}
	return b
}

// decodeMeta decodes the meta of the node with this id. It returns false if the data is damaged or
// belongs to another node: the id must match the key.
func decodeMeta(id NodeID, b []byte) (m meta, ok bool) {
	if len(b) < 1+len(m.fingerprint) || b[0] != metaFormat {
		return meta{}, false
	}
	r := decoder{rest: b[1+copy(m.fingerprint[:], b[1:]):]}
	m.site, m.name, m.url, m.build = string(r.text()), string(r.text()), string(r.text()), string(r.text())
	m.peerPort, m.weight, m.placement = uint16(r.number()), uint8(min(r.number(), maxWeight)), uint8(r.number())
	flags := r.number()
	m.mayLead, m.draining, m.scalesPhotos, m.excluded = flags&1 != 0, flags&2 != 0, flags&32 != 0, flags&1024 != 0
	m.protocol = int(uint16(flags >> protocolShift))
	if flags&4 != 0 {
		m.converts = Converts{Sound: true, Picture: flags&8 != 0, ToneMap: flags&16 != 0, MP3: flags&512 != 0, Speed: uint16(r.number())}
	}
	if flags&64 != 0 {
		m.programs = Programs{FFmpeg: uint32(r.number()), Vips: uint32(r.number())}
	}
	if flags&4096 != 0 {
		m.converts.Machine = Machine{ProcessorSpeed: uint16(r.number()), Threads: uint8(r.number()), MemoryMiB: uint32(r.number())}
	}
	return m, !r.failed && m.fingerprint.ID() == id
}
