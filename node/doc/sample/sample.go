// Package sample identifies the sample documents that an admin can add to try Recto.
//
// Samples are processed and reviewed like other documents, but are kept apart from the organisation's data: they
// contribute nothing to suppliers or learning, are never booked or sent to a connection, and have no retention period.
package sample

// Channel is the channel of sample documents. No client can choose it, and an erased sample keeps it.
const Channel = "sample"
