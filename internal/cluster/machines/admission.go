package machines

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
)

// A removed machine still knows CLUSTER_SECRET, and would be a new node with an empty data directory. So until that secret is
// changed, the leader trusts only the machines that it knew at the removal, and those that were invited. The leader does not
// change the secret by itself, because that would lock out a house that is off.

// SecretHash identifies a secret of the cluster.
func SecretHash(secret string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(secret))) }

func (s *Service) secretHashes() (hashes []string) {
	for _, secret := range s.o.ClusterSecrets {
		if secret != "" {
			hashes = append(hashes, SecretHash(secret))
		}
	}
	return hashes
}

func idsOf(all []Machine) (ids []string) {
	for _, m := range all {
		ids = append(ids, m.ID)
	}
	return ids
}

// exclude tells the cluster which nodes are out. After an error, the next call makes up for it.
func (s *Service) exclude(ctx context.Context) {
	removed, err := s.o.Catalog.Removed(ctx)
	if err != nil || len(removed) == 0 {
		return
	}
	admitted, err := s.o.Catalog.Admitted(ctx, s.secretHashes())
	if self := s.o.Cluster.Machines()[0].ID; err == nil && admitted != nil && !slices.Contains(admitted, self) { // the library was restored here
		err = s.o.Catalog.Admit(ctx, []string{self}, nil)
	}
	if err == nil {
		s.o.Cluster.Exclude(ctx, removed, admitted)
	}
}
