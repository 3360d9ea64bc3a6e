package site

// This file keeps former public names working.

// AccountStatus is the preferred name of [Standing].
type AccountStatus = Standing

// Writer is the former name of [Conventions].
//
// Deprecated: Use [Conventions].
type Writer = Conventions

// Mark is the former name of [Identifier].
//
// Deprecated: Use [Identifier].
type Mark = Identifier

// MasterData is the preferred name of [Site].
type MasterData = Site

// Pays is the former name of [Supplier.CheckAccountToday].
//
// Deprecated: Use [Supplier.CheckAccountToday].
func (s *Supplier) Pays(account string) (bool, bool) { return s.CheckAccountToday(account) }

// LikeIBAN is the former name of [LooksLikeIBAN].
//
// Deprecated: Use [LooksLikeIBAN].
func LikeIBAN(account string) bool { return LooksLikeIBAN(account) }

// Writers is the former name of [Site.DefaultConventions].
//
// Deprecated: Use [Site.DefaultConventions].
func (s *MasterData) Writers(sender *Supplier) []Conventions { return s.DefaultConventions(sender) }

// Called is the former name of [Identity.MatchesName].
//
// Deprecated: Use [Identity.MatchesName].
func (id Identity) Called(name string) bool { return id.MatchesName(name) }

// Ours is the former name of [Site.CompanyByIdentifier].
//
// Deprecated: Use [Site.CompanyByIdentifier].
func (s *MasterData) Ours(m Identifier) *Company { return s.CompanyByIdentifier(m) }

// IsOurs is the former name of [Site.IsOwnCompany].
//
// Deprecated: Use [Site.IsOwnCompany].
func (s *MasterData) IsOurs(x Supplier) bool { return s.IsOwnCompany(x) }

// Named is the former name of [Site.CompanyByName].
//
// Deprecated: Use [Site.CompanyByName].
func (s *MasterData) Named(name string) *Company { return s.CompanyByName(name) }

// Whole is the former name of [Site.MergedSupplier].
//
// Deprecated: Use [Site.MergedSupplier].
func (s *MasterData) Whole(i int) *Supplier { return s.MergedSupplier(i) }
