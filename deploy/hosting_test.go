package deploy_test

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v4"
)

// In the image, dataDir is the value of DATA_DIR. Platforms must check healthPath: /ready fails
// during the guided set-up, and they send no requests to a node that fails its check.
const dataDir, healthPath = "/data", "/health"

func decode(t *testing.T, path string, unmarshal func([]byte, any) error, out any) {
	t.Helper()
	if err := unmarshal([]byte(readFile(t, path)), out); err != nil {
		t.Fatalf("%s: %v", path, err)
	}
}

func TestDockerfile(t *testing.T) {
	text := readFile(t, "../Dockerfile")
	version := regexp.MustCompile(`(?m)^go (\d+\.\d+)`).FindStringSubmatch(readFile(t, "../go.mod"))[1]
	for _, want := range []string{
		"\nFROM golang:" + version + " ", " DATA_DIR=" + dataDir + "\n", "\nARG RUN_AS=65532:65532\nUSER $RUN_AS\n", "\nHEALTHCHECK ",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the Dockerfile does not contain %q", want)
		}
	}
	if regexp.MustCompile(`(?m)^VOLUME `).MatchString(text) {
		t.Error("the Dockerfile has a VOLUME line, which Railway refuses")
	}
}

// TestWebImageFitsNginxFile checks that nginx.conf has the texts that the web image replaces.
func TestWebImageFitsNginxFile(t *testing.T) {
	const address = "127.0.0.1:8000"
	if !strings.Contains(readFile(t, "web.Dockerfile"), "s/"+address+"/$NODE_ADDRESS/") ||
		!strings.Contains(readFile(t, "nginx.conf"), "proxy_pass http://"+address+";") {
		t.Errorf("web.Dockerfile must replace the address %s of proxy_pass in nginx.conf", address)
	}
}

func TestCapRover(t *testing.T) {
	var c struct {
		SchemaVersion  int
		DockerfilePath string
	}
	decode(t, "../captain-definition", json.Unmarshal, &c)
	if c.SchemaVersion != 2 || filepath.Clean(c.DockerfilePath) != "Dockerfile" {
		t.Errorf("captain-definition has %+v, want version 2 and the Dockerfile", c)
	}
}

// TestCapRoverOverride reads the override in the docs as Docker Swarm does.
func TestCapRoverOverride(t *testing.T) {
	var c struct {
		TaskTemplate struct {
			ContainerSpec struct {
				StopGracePeriod int64 `yaml:"StopGracePeriod"` // in ns
			} `yaml:"ContainerSpec"`
		} `yaml:"TaskTemplate"`
	}
	override := regexp.MustCompile(`(?m)^ +TaskTemplate:\n(?: +.+\n)+`).FindString(readFile(t, "../docs/INSTALL.md"))
	if err := yaml.Unmarshal([]byte(override), &c); err != nil || time.Duration(c.TaskTemplate.ContainerSpec.StopGracePeriod) != time.Minute {
		t.Errorf("the override gives the node no minute to stop (error %v):\n%s", err, override)
	}
}

// TestRailwaySteps checks that the docs ask for all that a node needs there, because Railway reads no settings from a JSON or TOML file.
func TestRailwaySteps(t *testing.T) {
	_, steps, _ := strings.Cut(readFile(t, "../docs/INSTALL.md"), "\n### Railway\n")
	steps, _, _ = strings.Cut(steps, "\n### ")
	for _, want := range []string{
		"`Dockerfile`", "`" + dataDir + "`", "`" + healthPath + "`", "Serverless", "On Failure",
		"RAILWAY_RUN_UID=0\n", "RAILWAY_DEPLOYMENT_DRAINING_SECONDS=60\n",
	} {
		if !strings.Contains(steps, want) {
			t.Errorf("the steps for Railway lack %q", want)
		}
	}
}

func TestRender(t *testing.T) {
	var c struct {
		Services []struct {
			Type, Runtime   string
			DockerfilePath  string `yaml:"dockerfilePath"`
			NumInstances    int    `yaml:"numInstances"`
			HealthCheckPath string `yaml:"healthCheckPath"`
			Disk            struct {
				MountPath string `yaml:"mountPath"`
			}
			EnvVars []struct{ Key, Value string } `yaml:"envVars"`
		}
	}
	decode(t, "../render.yaml", yaml.Unmarshal, &c)
	if len(c.Services) != 1 {
		t.Fatalf("render.yaml has %d services, want 1", len(c.Services))
	}
	s := c.Services[0]
	if s.Type != "web" || s.Runtime != "docker" || filepath.Clean(s.DockerfilePath) != "Dockerfile" ||
		s.NumInstances != 1 || s.Disk.MountPath != dataDir || s.HealthCheckPath != healthPath {
		t.Errorf("render.yaml has %+v, want the Dockerfile, one node, a disk at %s and a check of %s", s, dataDir, healthPath)
	}
	for _, v := range s.EnvVars {
		if !slices.Contains(settingNames(t), v.Key) && !strings.Contains(readFile(t, "../Dockerfile"), "\nARG "+v.Key+"=") {
			t.Errorf("render.yaml sets %s, which is neither a setting nor an argument of the Dockerfile", v.Key)
		}
	}
}
