package cluster

import (
	"context"
	"fmt"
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
