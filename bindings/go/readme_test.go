package patroni

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// makeClone makes a git repository of this directory in ~/libpatroni.
const makeClone = `
mkdir -p ~/libpatroni/bindings && cp -R . ~/libpatroni/bindings/go && cd ~/libpatroni
git init -q && git add . && git -c user.name=test -c user.email=test@localhost commit -q -m release
`

const tagRelease = `for prefix in "" bindings/go/ bindings/go/pgxhook/; do git tag "$prefix$VERSION"; done`

func TestInstall(t *testing.T) {
	t.Run("with tags", func(t *testing.T) { install(t, true) })
	t.Run("without tags", func(t *testing.T) { install(t, false) })
}

// install installs each module in each way of README.md into an empty directory, and runs the first example there.
func install(t *testing.T, hasTags bool) {
	s := startSimulator(t)
	s.do("register postgres")
	commands, program := blocks(t, "sh"), blocks(t, "go")[0]
	requirements, err := os.ReadFile("pgxhook/go.mod")
	if err != nil {
		t.Fatal(err)
	}
	version := regexp.MustCompile(`libpatroni.internal/patroni (v\S+)`).FindStringSubmatch(string(requirements))[1]

	// The user has a new home and a new module cache. The module cache of this machine replaces the public proxy.
	home := t.TempDir()
	environment := append(os.Environ(), "HOME="+home, "XDG_CONFIG_HOME="+home, "GIT_CONFIG_GLOBAL="+home+"/.gitconfig", "GOENV="+home+"/goenv",
		"GOMODCACHE="+home+"/modules", "GOCACHE="+goEnv(t, "GOCACHE"), "GOPROXY=file://"+goEnv(t, "GOMODCACHE")+"/cache/download",
		"GOSUMDB=off", "GOPRIVATE=", "GONOPROXY=", "GOFLAGS=-modcacherw", "GOTOOLCHAIN=local", "VERSION="+version)
	shell := func(t *testing.T, directory, script string) string {
		t.Helper()
		run := exec.Command("bash", "-euc", script)
		run.Dir, run.Env = directory, environment
		output, err := run.CombinedOutput()
		if err != nil {
			t.Fatalf("%v\n%s", err, output)
		}
		return string(output)
	}
	shell(t, ".", makeClone)
	latest := "v0.0.0-" // followed by the time and hash of the commit
	if hasTags {
		shell(t, home+"/libpatroni", tagRelease)
		latest = version + "\n"
	}

	for _, way := range []struct{ name, commands, module, replacement string }{
		{"clone", commands[0], "patroni", "/libpatroni/bindings/go\n"},
		{"clone with pgxhook", commands[1], "patroni/pgxhook", "/libpatroni/bindings/go/pgxhook\n"},
		{"URL", commands[2] + commands[3], "patroni", "source.git/bindings/go " + latest},
		{"URL with pgxhook", commands[2] + commands[4], "patroni/pgxhook", "source.git/bindings/go/pgxhook " + latest},
	} {
		t.Run(way.name, func(t *testing.T) {
			directory := t.TempDir()
			for name, text := range map[string]string{"main.go": program, "module.go": "package main\nimport _ \"libpatroni.internal/" + way.module + "\"\n"} {
				if err := os.WriteFile(filepath.Join(directory, name), []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			output := shell(t, directory, "go mod init example\n"+way.commands+"go mod tidy\ncat go.mod\ngo run . registrator+etcd://"+s.address+"/postgres-8008")
			if !strings.Contains(output, "container-pg1 primary lag: - healthy: true []\ncontainer-pg2 replica lag: 0 s healthy: true []") || !strings.Contains(output, way.replacement) {
				t.Error(output)
			}
		})
	}
}

func goEnv(t *testing.T, name string) string {
	t.Helper()
	value, err := exec.Command("go", "env", name).Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(value))
}

// blocks returns the code blocks of README.md in this language.
func blocks(t *testing.T, language string) []string {
	t.Helper()
	readme, err := os.ReadFile("README.md")
	if err != nil {
		t.Fatal(err)
	}
	found := strings.Split(string(readme), "```"+language+"\n")[1:]
	for i := range found {
		found[i], _, _ = strings.Cut(found[i], "```")
	}
	return found
}
