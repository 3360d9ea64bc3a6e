package budget

import "errors"

// ErrReserved is the cause of a refusal that ends by itself: the limit is not reached, but its remainder is reserved
// for running requests. The caller should repeat the request shortly.
var ErrReserved = errors.New("the rest of the spending limit is reserved for running requests: try again shortly")
