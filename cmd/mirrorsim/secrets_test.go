package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAPropertiesFileIsNeverQuoted(t *testing.T) {
	file := filepath.Join(t.TempDir(), "client.properties")
	for _, text := range []string{
		"ssl.key.password=hunter2\n",
		"#ssl.key.password=hunter2\nclient.id=x\nssl.key.password = hunter2\n",
		"! comment\nssl.key.password:hunter2\n",
		"ssl.key.password\thunter2\n",
		"ssl.key.password: *hunter2\n",
		"password=hunter2: x\n",
		"KafkaClient {\n  PlainLoginModule required password=\"hunter2\";\n};\n",
	} {
		noError(t, os.WriteFile(file, []byte(text), 0o600))
		for _, command := range []string{
			"run", "run --replay", "scenarios verify", "plan", "check", "merge", "sweep --resume", "plan import --state FAILED --mirror",
		} {
			var out strings.Builder
			code := execute(t.Context(), append(strings.Fields(command), file), &out, &out)
			if code != 2 || !strings.Contains(out.String(), "client.properties:") || strings.Contains(out.String(), "hunter2") {
				t.Errorf("%s of %q: exit %d: %s", command, text, code, &out)
			}
		}
	}
}
