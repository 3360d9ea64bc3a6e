package container

import "testing"

func TestIsID(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]bool{
		"3f9a0c71be42": true, "012345678901": true,
		"": false, "recto": false, "cafe": false, "3f9a0c71be42a": false, "3F9A0C71BE42": false, "a-recto-node": false,
	} {
		if got := IsID(name); got != want {
			t.Errorf("IsID(%q) = %v, want %v", name, got, want)
		}
	}
}

func TestParseCommand(t *testing.T) {
	t.Parallel()
	for cmdline, want := range map[string]string{
		"/usr/bin/recto\x00up\x00--name\x00worker\x00":            "up",
		"/sbin/docker-init\x00--\x00/usr/bin/recto\x00worker\x00": "worker",
		"/sbin/init\x00worker\x00":                                "",
		"recto":                                                   "",
		"":                                                        "",
	} {
		if got := parseCommand(cmdline); got != want {
			t.Errorf("parseCommand(%q) = %q, want %q", cmdline, got, want)
		}
	}
}
