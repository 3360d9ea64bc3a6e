package site

// This file keeps misleading public names working beside the preferred ones.

// AccountStatus is the preferred name of [Standing].
type AccountStatus = Standing

// Conventions is the preferred name of [Writer].
type Conventions = Writer

// Identifier is the preferred name of [Mark].
type Identifier = Mark

// MasterData is the preferred name of [Site].
type MasterData = Site

// Pays is the former name of [Supplier.CheckAccountToday].
func (s *Supplier) Pays(account string) (bool, bool) { return s.CheckAccountToday(account) }

// LikeIBAN is the former name of [LooksLikeIBAN].
func LikeIBAN(account string) bool { return LooksLikeIBAN(account) }

// Writers is the former name of [Site.DefaultConventions].
func (s *Site) Writers(sender *Supplier) []Writer { return s.DefaultConventions(sender) }

// Called is the former name of [Identity.MatchesName].
func (id Identity) Called(name string) bool { return id.MatchesName(name) }

// Ours is the former name of [Site.CompanyByIdentifier].
func (s *Site) Ours(m Mark) *Company { return s.CompanyByIdentifier(m) }

// IsOurs is the former name of [Site.IsOwnCompany].
func (s *Site) IsOurs(x Supplier) bool { return s.IsOwnCompany(x) }

// Named is the former name of [Site.CompanyByName].
func (s *Site) Named(name string) *Company { return s.CompanyByName(name) }

// Whole is the former name of [Site.MergedSupplier].
func (s *Site) Whole(i int) *Supplier { return s.MergedSupplier(i) }
