package config

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Hosting platforms delete the files of a container at each deployment, except those on a volume.

// VolumeCure tells the operator what to do about VolumeProblem.
const VolumeCure = "Add a volume with the mount path /data, and leave DATA_DIR at /data. Or set DATABASE_URL to a PostgreSQL database."

// VolumeProblem says why the next deployment will delete the library; "" = it will not, or that is not known.
func (s *Settings) VolumeProblem() string {
	if !s.UsesSQLite() || s.JoinsCluster() {
		return ""
	}
	if host := deletingHost(s.Vars, filepath.Dir(s.sqliteFile()), readMounts); host != "" {
		return "The library is on no " + host + " volume, so the next deployment deletes it"
	}
	return ""
}

// CheckVolume refuses to begin a library that the next deployment would delete. An existing one may run, so that it can be saved.
func (s *Settings) CheckVolume() error {
	problem := s.VolumeProblem()
	if problem == "" {
		return nil
	}
	if _, err := os.Stat(s.sqliteFile()); !os.IsNotExist(err) {
		return nil
	}
	return Problems{problem + ". TelePlay does not begin one there. " + VolumeCure}
}

func (s *Settings) sqliteFile() string { return strings.TrimPrefix(s.CatalogURL(), "sqlite:///") }

// deletingHost returns the name of the hosting platform if it is known to delete dir. mounts returns the mount points; nil = unknown.
func deletingHost(vars map[string]string, dir string, mounts func() []string) (host string) {
	var volumes []string
	switch {
	case vars["RAILWAY_DEPLOYMENT_ID"] != "":
		host, volumes = "Railway", []string{vars["RAILWAY_VOLUME_MOUNT_PATH"]}
	case vars["RENDER"] == "true":
		host, volumes = "Render", mounts()
	case vars["CAPROVER_GIT_COMMIT_SHA"] != "": // from the Dockerfile
		host, volumes = "CapRover", mounts()
	}
	hasDir := func(volume string) bool {
		return volume != "" && volume != "/" && strings.HasPrefix(RealPath(filePath(dir))+"/", RealPath(filePath(volume))+"/")
	}
	if volumes == nil || slices.ContainsFunc(volumes, hasDir) {
		return ""
	}
	return host
}

func readMounts() (points []string) {
	table, _ := os.ReadFile("/proc/self/mounts") // without it, nothing is known
	for line := range strings.Lines(string(table)) {
		if fields := strings.Fields(line); len(fields) > 1 {
			points = append(points, strings.ReplaceAll(fields[1], `\040`, " "))
		}
	}
	return points
}
