// Package deploy_test checks the files for containers and hosting platforms. The tests that need a
// running node are in cmd/teleplay/tests, and check-image.sh runs the image.
package deploy_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/google/go-cmp/cmp"
	"github.com/jackc/pgx/v5"
)

const (
	mainFile     = "../docker-compose.yml"
	clusterPorts = "compose.cluster-ports.yml"
)

// variant is one way to run TelePlay with Docker Compose.
type variant struct {
	files    []string
	needs    types.Mapping     // the variables without which the files must not load
	services map[string]string // the image or Dockerfile of each service, and its published ports
	fixed    []string          // the settings that the files set themselves, whatever the operator sets
}

var variants = []variant{
	{
		files: []string{mainFile}, needs: types.Mapping{"POSTGRES_PASSWORD": "secret"},
		services: map[string]string{"backend": "../Dockerfile 8000:8000/tcp", "web": "web.Dockerfile 80:80/tcp", "db": "postgres:15"},
	},
	{
		files: []string{mainFile, clusterPorts}, needs: types.Mapping{"POSTGRES_PASSWORD": "secret"},
		services: map[string]string{
			"backend": "../Dockerfile 8000:8000/tcp 7946:7946/udp 7946:7946/tcp 7947:7947/tcp", "web": "web.Dockerfile 80:80/tcp", "db": "postgres:15",
		},
	},
	{files: []string{"compose.one-node.yml"}, services: map[string]string{"backend": "../Dockerfile 8000:8000/tcp"}},
	{
		files: []string{mainFile, "compose.https.yml"}, needs: types.Mapping{"POSTGRES_PASSWORD": "secret"},
		services: map[string]string{"backend": "../Dockerfile 8000:8000/tcp 8443:8443/tcp", "web": "web.Dockerfile 80:80/tcp", "db": "postgres:15"},
	},
	{files: []string{"compose.one-node.yml", "compose.https.yml"}, services: map[string]string{"backend": "../Dockerfile 8000:8000/tcp 8443:8443/tcp"}},
	{files: []string{"compose.further-node.yml"}, services: map[string]string{"backend": "../Dockerfile"}},
	{
		files: []string{"compose.caddy.yml"}, needs: types.Mapping{"DOMAIN": "films.example.org"},
		services: map[string]string{"backend": "../Dockerfile", "caddy": "caddy:2 80:80/tcp 443:443/tcp 443:443/udp"},
	},
	{
		files: []string{"compose.three-nodes.yml"}, needs: types.Mapping{"POSTGRES_PASSWORD": "secret", "HOST_ADDRESS": "192.168.1.20"},
		services: map[string]string{
			"node1": "../Dockerfile 8000:8000/tcp", "node2": "../Dockerfile 8010:8000/tcp", "node3": "../Dockerfile 8020:8000/tcp", "db": "postgres:15",
		},
		fixed: []string{"CLUSTER_SEEDS", "SERVER_PORT", "NODE_NAME", "NODE_URL"},
	},
}

func (v variant) String() string { return strings.Join(v.files, "+") }

func (v variant) tryLoad(t *testing.T, env types.Mapping) (*types.Project, error) {
	dir, err := filepath.Abs(filepath.Dir(v.files[0]))
	if err != nil {
		return nil, err
	}
	return loader.LoadWithContext(t.Context(), types.ConfigDetails{WorkingDir: dir, ConfigFiles: types.ToConfigFiles(v.files), Environment: env})
}

// load loads the files with the variables that they need and those in env.
func (v variant) load(t *testing.T, env types.Mapping) *types.Project {
	t.Helper()
	p, err := v.tryLoad(t, env.Clone().Merge(v.needs))
	if err != nil {
		t.Fatalf("%v: %v", v, err)
	}
	return p
}

// source returns the image of a service, or the path of its Dockerfile from this directory.
func source(s types.ServiceConfig) string {
	if s.Build == nil {
		return s.Image
	}
	here, _ := os.Getwd()
	path, _ := filepath.Rel(here, filepath.Join(s.Build.Context, s.Build.Dockerfile))
	return path
}

func nodes(p *types.Project) types.Services {
	return p.Services.Filter(func(s types.ServiceConfig) bool { return source(s) == "../Dockerfile" })
}

func readFile(t *testing.T, path string) string {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func TestEachComposeFileIsTested(t *testing.T) {
	files, _ := filepath.Glob("compose.*")
	for _, file := range files {
		if !slices.ContainsFunc(variants, func(v variant) bool { return slices.Contains(v.files, file) }) {
			t.Errorf("%s is missing in the variable variants: add it there", file)
		}
	}
}

func TestServices(t *testing.T) {
	for _, v := range variants {
		p, got := v.load(t, nil), map[string]string{}
		for name, s := range p.Services {
			got[name] = source(s)
			for _, port := range s.Ports {
				got[name] += fmt.Sprintf(" %s:%d/%s", port.Published, port.Target, port.Protocol)
			}
			if s.Build != nil {
				readFile(t, source(s))
			}
			for _, volume := range s.Volumes {
				if volume.Type == types.VolumeTypeBind {
					readFile(t, volume.Source)
				}
			}
		}
		if diff := cmp.Diff(v.services, got); diff != "" {
			t.Errorf("%v has other services (-want +got):\n%s", v, diff)
		}
		used := map[string]bool{}
		for name, s := range nodes(p) {
			if !s.ReadOnly || !slices.Equal(s.CapDrop, []string{"ALL"}) || !slices.Contains(s.SecurityOpt, "no-new-privileges:true") {
				t.Errorf("%v: %s must have a read-only root, no capabilities and no new privileges", v, name)
			}
			if s.StopGracePeriod == nil || time.Duration(*s.StopGracePeriod) < time.Minute {
				t.Errorf("%v: %s has less than a minute to stop", v, name)
			}
			if len(s.Volumes) != 1 || s.Volumes[0].Target != s.Environment.ToMapping()["DATA_DIR"] || used[s.Volumes[0].Source] {
				t.Fatalf("%v: %s has the volumes %v, want one of its own at DATA_DIR", v, name, s.Volumes)
			}
			used[s.Volumes[0].Source] = true
		}
	}
}

// TestNeededVariables checks that there is no default for a password or for the address of the
// machine.
func TestNeededVariables(t *testing.T) {
	for _, v := range variants {
		for name := range v.needs {
			env := v.needs.Clone()
			delete(env, name)
			if _, err := v.tryLoad(t, env); err == nil || !strings.Contains(err.Error(), "write "+name+"=") {
				t.Errorf("%v without %s has the error %v, want one that says what to write", v, name, err)
			}
		}
	}
}

// settingNames returns the names of all settings, with the NAME_FILE forms. It reads .env.example,
// which is generated from internal/config/settings.go.
func settingNames(t *testing.T) (names []string) {
	for _, m := range regexp.MustCompile(`(?m)(\*?)\n#?([A-Z][A-Z0-9_]*)=`).FindAllStringSubmatch(readFile(t, "../.env.example"), -1) {
		names = append(names, m[2])
		if m[1] != "" {
			names = append(names, m[2]+"_FILE")
		}
	}
	if len(names) < 40 || !slices.Contains(names, "JWT_SECRET_FILE") {
		t.Fatalf("found only the settings %v: this test no longer understands .env.example", names)
	}
	return names
}

func TestEverySettingIsPassedOn(t *testing.T) {
	env := types.Mapping{}
	// Go reads TZ, and only teleplay restore reads the recovery key.
	for i, name := range append(settingNames(t), "TZ", "RECOVERY_KEY", "RECOVERY_KEY_FILE") {
		env[name] = fmt.Sprint(10_000 + i) // some of the values must be valid as ports
	}
	for _, v := range variants {
		for service, s := range nodes(v.load(t, env)) {
			got := s.Environment.ToMapping()
			for name, want := range env {
				values := strings.Split(got[name], ",") // the files may add their own proxy to TRUSTED_PROXIES
				if !slices.Contains(values, want) && !slices.Contains(v.fixed, name) {
					t.Errorf("%v: %s gets %s=%q, want %q: add the name to node.yml", v, service, name, got[name], want)
				}
			}
		}
	}
}

// TestGuidedSetupIsPossible checks that the files set nothing that prevents the guided set-up or
// hides a value that it saves.
func TestGuidedSetupIsPossible(t *testing.T) {
	for _, v := range variants {
		backend, single := v.load(t, nil).Services["backend"]
		if !single {
			continue
		}
		for name := range backend.Environment.ToMapping() {
			if !slices.Contains([]string{"DATA_DIR", "DATABASE_URL", "PGPASSWORD", "TRUSTED_PROXIES", "CLUSTER_ADVERTISE", "HTTPS_PORT"}, name) {
				t.Errorf("%v gives %s a default value", v, name)
			}
		}
	}
	if c := variants[0].load(t, nil).Services["web"].DependsOn["backend"].Condition; c != types.ServiceConditionStarted {
		t.Errorf("web waits for the condition %q of backend, but it must start before the set-up has made backend healthy", c)
	}
}

// TestProxiesReachTheNode checks that each proxy follows the node's port, and that the node trusts
// exactly this proxy.
func TestProxiesReachTheNode(t *testing.T) {
	for _, v := range variants {
		for _, env := range []types.Mapping{{"SERVER_PORT": "9000", "PORT": "1"}, {"PORT": "9000", "DOCKER_NETWORK": "10.9.9"}} {
			p := v.load(t, env)
			for _, proxy := range p.Services.Filter(func(s types.ServiceConfig) bool { return s.Name == "web" || s.Name == "caddy" }) {
				backend, vars := p.Services["backend"], proxy.Environment
				if proxy.Build != nil {
					vars = proxy.Build.Args
				}
				if got := vars.ToMapping()["NODE_ADDRESS"]; got != "backend:9000" || (len(backend.Ports) > 0 && backend.Ports[0].Target != 9000) {
					t.Errorf("%v with %v: %s asks %q, and backend has the ports %v; want port 9000", v, env, proxy.Name, got, backend.Ports)
				}
				if got, want := backend.Environment.ToMapping()["TRUSTED_PROXIES"], proxy.Networks["outer"].Ipv4Address+"/32"; got != want {
					t.Errorf("%v with %v: TRUSTED_PROXIES is %q, want %q", v, env, got, want)
				}
			}
		}
	}
}

func TestNodesReachTheDatabase(t *testing.T) {
	const password = "50% off/@:#"
	for _, v := range variants {
		p := v.load(t, types.Mapping{"POSTGRES_PASSWORD": password, "POSTGRES_USER": "anna", "POSTGRES_DB": "films"})
		db, has := p.Services["db"]
		if !has {
			continue
		}
		want := db.Environment.ToMapping()
		for name, s := range nodes(p) {
			env := s.Environment.ToMapping()
			t.Setenv("PGPASSWORD", env["PGPASSWORD"])
			c, err := pgx.ParseConfig(env["DATABASE_URL"])
			if err != nil || c.Host != "db" || c.User != want["POSTGRES_USER"] || c.Password != want["POSTGRES_PASSWORD"] || c.Database != want["POSTGRES_DB"] {
				t.Errorf("%v: %s has DATABASE_URL=%s (error %v), which does not fit the database %v", v, name, env["DATABASE_URL"], err, want)
			}
			for network := range db.Networks {
				if _, shared := s.Networks[network]; !shared {
					t.Errorf("%v: %s is not in the database's network %s", v, name, network)
				}
			}
		}
	}
}

func TestDatabaseIsOnlyInTheInnerNetwork(t *testing.T) {
	p := variants[0].load(t, nil)
	_, web := p.Services["web"].Networks["inner"]
	if got := slices.Collect(maps.Keys(p.Services["db"].Networks)); !slices.Equal(got, []string{"inner"}) || !p.Networks["inner"].Internal || web {
		t.Errorf("db is in the networks %v, want only inner, which must be internal and without web", got)
	}
}
