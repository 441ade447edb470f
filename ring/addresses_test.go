package ring

import (
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestOtherSitesDownloadOnlyChunksWithTags(t *testing.T) {
	r := newUnconnectedRing(t, Options{Site: "home"})
	for id, site := range map[NodeID]string{"a": "home", "b": "home", "far": "cabin"} {
		r.members.byID[id] = &memberRecord{meta: meta{site: site, weight: 1, mayLead: true}, present: true}
	}
	r.rebuild()
	for n := range int32(100) {
		if list := r.Downloaders(teleplay.ChunkID{Message: -1 - n, Tag: 1}); len(list) != 3 || list[2] != "far" {
			t.Fatalf("a chunk with a tag has the downloaders %v, want a and b, and then far", list)
		}
		if list := r.Downloaders(teleplay.ChunkID{Message: 1 + n}); len(list) != 2 || slices.Contains(list, "far") {
			t.Fatalf("a chunk without a tag has the downloaders %v, want a and b", list)
		}
	}
}

func TestVirtualAdaptersOfWindowsAreBridges(t *testing.T) {
	for name, want := range map[string]bool{
		"vEthernet (WSL (Hyper-V firewall))": true, "vEthernet (Default Switch)": true, "VMware Network Adapter VMnet8": true,
		"vEthernet (External)": false, "Ethernet 2": false, "Wi-Fi": false,
	} {
		if isBridge(name) != want {
			t.Errorf("isBridge(%q) = %v", name, !want)
		}
	}
}
