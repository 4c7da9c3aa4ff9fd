package cluster

import (
	"archive/zip"
	"bytes"
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

// jarWith returns a jar with one empty file.
func jarWith(t *testing.T, name string) *fstest.MapFile {
	t.Helper()
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	if _, err := archive.Create(name); err != nil {
		t.Fatal(err)
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return &fstest.MapFile{Data: data.Bytes()}
}

func TestOnlyTheDecemberBuildCanMirror(t *testing.T) {
	const tool, jar = "bin/" + MirrorTool, "libs/kafka-server-common-4.2.0.jar"
	december, older := jarWith(t, stateMachine), jarWith(t, "kafka/Kafka.class")
	for name, test := range map[string]struct {
		files fstest.MapFS
		want  string // in the error; empty if there is none
	}{
		"distribution":   {fstest.MapFS{tool: {}, "libs/kafka-clients-4.2.0.jar": older, jar: december}, ""},
		"built checkout": {fstest.MapFS{tool: {}, "server-common/build/libs/a.jar": december}, ""},
		"older build":    {fstest.MapFS{tool: {}, jar: older}, "is not the December 2026 prototype"},
		"trunk":          {fstest.MapFS{jar: december}, "has no " + tool},
		"damaged jar":    {fstest.MapFS{tool: {}, jar: {}}, "cannot be read"},
	} {
		k := &Kafka{Home: t.TempDir()}
		if err := os.CopyFS(k.Home, test.files); err != nil {
			t.Fatal(err)
		}
		if err := k.CheckMirroring(); (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got %v, want %q", name, err, test.want)
		}
	}
}
