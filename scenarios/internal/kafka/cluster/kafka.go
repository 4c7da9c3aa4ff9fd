package cluster

import (
	"archive/zip"
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// Kafka is a distribution, a built checkout, or a directory with Kafka's jars in libs.
type Kafka struct {
	Home string
	java string
}

// MirrorTool is the script that sends mirror requests.
const MirrorTool = "kafka-cluster-mirrors.sh"

const runClass = "kafka-run-class.sh"

// jvmFlags favor start-up time over throughput. Log4j's simple logger writes to stderr and needs no configuration file.
var jvmFlags = []string{"-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Djava.net.preferIPv4Stack=true",
	"-Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory", "-Dlog4j2.simplelogShowdatetime=true"}

// Find checks that home has Kafka's jars and that Java is installed.
func Find(home string) (*Kafka, error) {
	if errPlatform != nil {
		return nil, errPlatform
	}
	abs, err := filepath.Abs(home)
	if err != nil {
		return nil, err
	}
	k := &Kafka{Home: abs, java: "java"}
	if !k.has("libs") && !k.has("core/build/libs") {
		return nil, fmt.Errorf("%s is not a Kafka distribution or built checkout: it has neither libs nor core/build/libs", home)
	}
	if dir := os.Getenv("JAVA_HOME"); dir != "" {
		k.java = filepath.Join(dir, "bin", "java")
	}
	if _, err := exec.LookPath(k.java); err != nil {
		return nil, fmt.Errorf("%s was not found: install Java 17 or later, or set JAVA_HOME", k.java)
	}
	return k, nil
}

// Mirrors reports whether this Kafka has cluster mirroring.
func (k *Kafka) Mirrors() bool { return k.has("bin/" + MirrorTool) }

// stateMachine is a class that the prototype has had since December 2026. Earlier builds have other transitions.
const stateMachine = "org/apache/kafka/server/mirror/MirrorPartitionFSM.class"

// CheckMirroring returns an error unless this Kafka is the December 2026 prototype or derives from it. The commit cannot decide that,
// because a build with a fix has another.
func (k *Kafka) CheckMirroring() error {
	if !k.Mirrors() {
		return fmt.Errorf("%s has no bin/%s", k.Home, MirrorTool)
	}
	for _, pattern := range []string{"libs/kafka*.jar", "server-common/build/libs/*.jar"} {
		jars, _ := fs.Glob(os.DirFS(k.Home), pattern) // the patterns are valid
		for _, jar := range jars {
			if found, err := jarHas(filepath.Join(k.Home, jar), stateMachine); found || err != nil {
				return err
			}
		}
	}
	return fmt.Errorf("%s is not the December 2026 prototype (showuon/kafka d9454425e8), which is the only build that is supported: "+
		"its jars have no MirrorPartitionFSM", k.Home)
}

func jarHas(jar, name string) (bool, error) {
	archive, err := zip.OpenReader(jar)
	if err != nil {
		return false, fmt.Errorf("%s cannot be read: %w", jar, err)
	}
	found := slices.ContainsFunc(archive.File, func(f *zip.File) bool { return f.Name == name })
	return found, archive.Close()
}

func (k *Kafka) has(path string) bool {
	_, err := os.Stat(filepath.Join(k.Home, path))
	return err == nil
}

// Java returns a command that runs a main class in dir, with additional JVM flags.
func (k *Kafka) Java(ctx context.Context, dir string, flags []string, classAndArgs ...string) *exec.Cmd {
	if k.has("bin/" + runClass) {
		return k.script(ctx, dir, flags, runClass, classAndArgs)
	}
	return command(ctx, dir, k.java, slices.Concat(jvmFlags, flags, []string{"-cp", filepath.Join(k.Home, "libs", "*")}, classAndArgs))
}

func (k *Kafka) script(ctx context.Context, dir string, flags []string, name string, args []string) *exec.Cmd {
	cmd := command(ctx, dir, filepath.Join(k.Home, "bin", name), args)
	// If KAFKA_JMX_OPTS is empty, the scripts start a JMX agent that listens on every interface.
	cmd.Env = append(cmd.Env, "KAFKA_JMX_OPTS=-Dmirrorsim", "LOG_DIR=.",
		"KAFKA_JVM_PERFORMANCE_OPTS="+strings.Join(slices.Concat(jvmFlags, flags), " "))
	return cmd
}

// command does not inherit the environment, in which variables such as JMX_PORT and KAFKA_DEBUG would open ports.
func command(ctx context.Context, dir, path string, args []string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, path, args...)
	cmd.Dir = dir
	for _, name := range []string{"PATH", "HOME", "JAVA_HOME", "LANG"} {
		cmd.Env = append(cmd.Env, name+"="+os.Getenv(name))
	}
	confine(cmd)
	return cmd
}

// cause returns the line of a JVM's output that best explains a failure.
func cause(output []byte) string {
	lines := strings.Split(strings.TrimSpace(string(output)), "\n")
	for _, line := range slices.Backward(lines) {
		if strings.Contains(line, "Exception: ") || strings.Contains(line, "Error: ") {
			return line
		}
	}
	return lines[len(lines)-1]
}
