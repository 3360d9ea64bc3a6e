"""The speed benchmark: times each feature of Recto beside a peer, a simpler operation or the last release."""
