package ffmpeg_test

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/sandbox"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func needsLandlock(t *testing.T) {
	t.Helper()
	if err := sandbox.Check(); err != nil {
		t.Skip(err)
	}
	outsideDev(t)
}

// outsideDev keeps the test's files out of /dev/shm, because no wrapper can read /dev.
func outsideDev(t *testing.T) { t.Setenv("TMPDIR", "/tmp") }

// writeFile writes a file that can be run, with its directories.
func writeFile(t *testing.T, path, text string) string {
	t.Helper()
	syscall.ForkLock.RLock() // see standIn
	defer syscall.ForkLock.RUnlock()
	check.OK(t, errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o700)))
	return path
}

// wrappers writes scripts that start the programs beside path, and returns their directory.
func wrappers(t *testing.T, path string) string {
	dir := t.TempDir()
	for _, name := range []string{"ffmpeg", "ffprobe"} {
		writeFile(t, filepath.Join(dir, name), "#!/bin/sh\nexec "+filepath.Join(filepath.Dir(path), name)+` "$@"`)
	}
	return dir
}

// The node's files lie beside the programs, in a directory that these may read.
func TestProgramsCannotReadTheNodesData(t *testing.T) {
	needsLandlock(t)
	other := exec.Command("sleep", "3600") // stands for the node, with an environment that the test has made
	other.Env = []string{"JWT_SECRET=secret"}
	check.OK(t, other.Start())
	defer other.Wait()
	defer other.Process.Kill()

	path := standIn(t, "7.1", "", `. "${0%/*}/body"`)
	dir, disk := filepath.Dir(path), t.TempDir()
	private := []string{dir + "/node/data", dir + "/.env", dir + "/cache", dir + "/later"}
	files := []string{dir + "/node/data/teleplay.db", dir + "/settings/teleplay.env", dir + "/.env.old", disk + "/chunk"}
	for _, name := range files {
		writeFile(t, name, "secret")
	}
	check.OK(t, errors.Join(os.Symlink(files[1], dir+"/.env"), os.Symlink(disk, dir+"/cache"), os.Symlink(dir+"/node", dir+"/link")))
	process := fmt.Sprint("/proc/", other.Process.Pid)
	files = append(files, dir+"/.env", dir+"/cache/chunk", dir+"/link/data/teleplay.db", dir+"/later/key",
		process+"/environ", process+"/mem", process+"/root"+files[0])
	writeFile(t, dir+"/body", `for f in `+strings.Join(files, " ")+`; do (: <$f) 2>/dev/null && echo "read $f"; done
ls `+private[0]+` 2>/dev/null
for f in `+files[0]+` `+dir+`/new `+path+`; do (: >>$f) 2>/dev/null && echo "wrote $f"; done
cat `+writeFile(t, dir+"/node/fonts/font", "font"))

	direct := find(t, ffmpeg.Options{Path: path, Private: private})
	wrapped := find(t, ffmpeg.Options{Path: wrappers(t, path), Private: private})
	t.Setenv("PATH", filepath.Dir(writeFile(t, dir+"/vips", check.Must(readText(path))(t))))
	vips := check.Must(ffmpeg.FindVips(ffmpeg.Options{Private: private}))(t)
	writeFile(t, dir+"/later/key", "secret")

	for _, p := range []*ffmpeg.Programs{direct, wrapped} {
		check.OK(t, p.Unconfined())
		for _, probe := range []bool{false, true} {
			check.Equal(t, check.Must(run(t, p, ffmpeg.Command{Probe: probe, Input: inputOf(nil)}))(t), "font")
		}
	}
	check.Equal(t, string(check.Must(vips.Scale(t.Context(), strings.NewReader("\xff\xd8\xff"), 64))(t)), "font")
}

func readText(path string) (string, error) {
	b, err := os.ReadFile(path)
	return string(b), err
}

func TestProgramReadsOnlyWhatWasInstalledWithIt(t *testing.T) {
	needsLandlock(t)
	home, drivers := t.TempDir(), t.TempDir()
	files := []string{writeFile(t, home+"/lib/libavcodec.so", "library "), writeFile(t, home+"/share/fonts/a.ttf", "font "),
		writeFile(t, drivers+"/iHD_drv_video.so", "driver"), writeFile(t, home+"/.ssh/key", "secret")}
	t.Setenv("LIBVA_DRIVERS_PATH", drivers)
	check.OK(t, os.Rename(filepath.Dir(standIn(t, "7.1", "", "cat "+strings.Join(files, " ")+" 2>/dev/null; exit 0")), home+"/bin"))
	links := t.TempDir()
	check.OK(t, errors.Join(os.Symlink(home+"/bin/ffmpeg", links+"/ffmpeg"), os.Symlink(home+"/bin/ffprobe", links+"/ffprobe")))
	for _, o := range []ffmpeg.Options{{Path: home + "/bin"}, {Path: links}, {Path: links, Private: []string{home, home + "/bin"}}} {
		check.Equal(t, check.Must(run(t, find(t, o), listPackets(inputOf(nil))))(t), "library font driver")
	}
}

func TestProgramReachesOnlyItsInput(t *testing.T) {
	needsLandlock(t)
	needs.Program(t, "bash")
	if version, _, _ := syscall.Syscall(444, 0, 0, 1); version < 4 { // landlock_create_ruleset
		t.Skip("this Landlock does not limit ports")
	}
	database := check.Must(net.Listen("tcp", "127.0.0.1:0"))(t)
	defer database.Close()
	p := find(t, ffmpeg.Options{Path: standIn(t, "7.1", "", fmt.Sprintf(`bash -c ': </dev/tcp/127.0.0.1/%d'`, database.Addr().(*net.TCPAddr).Port))})
	if _, err := run(t, p, listPackets(inputOf(nil))); err == nil || !strings.Contains(err.Error(), "Permission denied") {
		t.Errorf("got %v, want a refused connection", err)
	}
}

func TestTrialNamesAnEncoderThatWorksOnlyUnconfined(t *testing.T) {
	needsLandlock(t)
	devices, elsewhere := filepath.Dir(writeFile(t, t.TempDir()+"/nvidia0", "")), t.TempDir()
	for driver, want := range map[string][2]string{
		"cat " + writeFile(t, elsewhere+"/driver", ""): {"h264_nvenc", ""},
		"touch " + elsewhere + "/cache":                {"libx264", "h264_nvenc"},
		"false":                                        {"libx264", ""},
	} {
		a := find(t, ffmpeg.Options{Devices: devices, Path: standIn(t, "7.1", "libx264 h264_nvenc", `case "$*" in *nvenc*) `+driver+` || exit 1 ;; esac
for n in $(seq 0 49); do case $n in 0 | 20) echo "0, $n" ;; *) echo "0, $n, F=0x0" ;; esac; done`)}).Trial(t.Context())
		check.Equal(t, [2]string{a.Encoder, a.OnlyUnconfined}, want)
	}
}

func TestRealProgramsWorkBehindWrappers(t *testing.T) {
	needs.Program(t, "vips")
	outsideDev(t)
	real, elsewhere := programs(t).Path(), t.TempDir()
	for _, program := range []string{real, filepath.Dir(real) + "/ffprobe", check.Must(exec.LookPath("vips"))(t)} {
		writeFile(t, filepath.Join(elsewhere, filepath.Base(program)), "#!/bin/sh\nexec "+program+` "$@"`)
	}
	dir := wrappers(t, elsewhere+"/ffmpeg")
	out, err := run(t, find(t, ffmpeg.Options{Path: dir}), listPackets(inputOf(film(t))))
	if strings.Count(out, "\n0,") != 300 || err != nil {
		t.Errorf("ffmpeg read %d of 300 frames, %v", strings.Count(out, "\n0,"), err)
	}
	t.Setenv("PATH", filepath.Dir(writeFile(t, dir+"/vips", "#!/bin/sh\nexec "+elsewhere+`/vips "$@"`)))
	if trial := findVips(t).Trial(t.Context()); trial != (ffmpeg.PhotoTrial{}) {
		t.Errorf("the trial has failed: %v", trial)
	}
}

// The node is a copy of this test, and its file is gone when it starts a process.
func TestProcessStartsAfterAnUpgrade(t *testing.T) {
	needsLandlock(t)
	program := writeFile(t, t.TempDir()+"/teleplay", check.Must(readText("/proc/self/exe"))(t))
	old := check.Must(os.Open(program))(t)
	defer old.Close()
	check.OK(t, os.Rename(writeFile(t, program+".new", "#!/bin/sh\nexit 1"), program))
	node := exec.Command("/proc/self/fd/3")
	node.Env, node.ExtraFiles = []string{"FFMPEG_TEST_NODE=" + standIn(t, "7.1", "", "echo")}, []*os.File{old}
	out, _ := node.CombinedOutput()
	if _, err := fmt.Sscan(string(out), new(int)); err != nil {
		t.Errorf("the node printed %q, want the id of a process", out)
	}
}
