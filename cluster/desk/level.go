// SPDX-License-Identifier: Apache-2.0

package desk

// Level is the newest feature level that this program knows. A change in what Apply does with an existing command raises it, and
// takes effect only once meta.Level is that high. So all nodes do the same with the same log entry.
//
//	1  the first program that could be upgraded
//	2  files of their own, erasure
//	3  synonyms that staff keep
//	   wordings that are proposed for FAQs, and erasure in them; SetFAQ replaces the version that it names
//	   special days of departments; the first rota of a department takes over gently
//	   a chat that its patron has ended stays so until they come back themselves; how long each chat waited first
//	   urgent chats, and chats with a pretend patron
//	   answers by mail to patrons who have left; tickets that show their chat's lines
//	   mail accounts
//	   held mail that lists show until it was judged; colleagues' answers from the shared mailbox; a bound on acknowledgements
//	   a mail that may have arrived goes three times at most; one that is sent again keeps its own recipients;
//	   when mail last left and came in
//	   files with answers by mail
//	   messages and presence of staff's XMPP clients as they were written; a term for messages between staff
//	   staff's addresses on the library's own XMPP server
//	   tickets that members of staff get and answer by e-mail
//	   one link for an account at a time; tickets renamed by whoever answers them alone; second factors;
//	   accounts that a provider or a directory knows; an audit log of rights, reading and exports; bans
//	   bounds of departments, devices and browsers
//	   lines that their authors correct
//	   departments' rooms
//	   new keys of the desk
//	   fixed lines for chats in XMPP clients
//	   imports of FAQs, people and replies that can be undone
//	   chats and tickets of earlier systems
//	   terms of keys and of e-mails' threads; texts without names go after some years
//	   nightly backups
//	   an address of the whole desk; chats of people whose node is down ring elsewhere sooner
//	   a certificate that the nodes share
//	   shorter pieces of erasures and of what ends because its term is over
//	4  answered chats that their patron has ended can be rated
//	   erasures look at reasons of urgent chats, subjects of tickets to be, tags, what imports keep, and names as XML writes them
//	   a mail account that sends its secret elsewhere than before has none until it is typed again
//	   one department is the default one, the first to begin with; people admitted by groups that name no departments keep theirs
//	   chats that come back to the queue keep their age; answered ones are never missed; chats of staff who sign out go on at once
//	   imports are their uploaders' and the administrators', and go to departments for which these may write
//	   who has left the groups of a provider, or hasn't signed in there for long, is disabled
//	   whom an admin has disabled stays out, whatever a directory says later; what providers said at the last sign-ins
//	   calls for help that go on until somebody answers
//	   wrong codes of second factors are counted
//	   mails of one thread go into one ticket, whoever wrote them and in whatever order they come
//	   a Microsoft mailbox for which a person signs in is read once somebody has recognised it as the library's
//	   the mail account of the nodes' configuration has a record like the others
//	   tickets say who waits in them, and one rule sets their states; looking at one ends what is unread for nobody else
//	   whoever makes a ticket from their own chat gets it; leads say how soon tickets should be answered
//	   answers that wait until their writer has seen what came in; drafts of pages; who is writing
//	   promises that pass on with their chats; those that aren't kept are offered to a colleague
//	   why a chat is transferred, and what colleagues answer about it, are notes in it
//	   patrons who prove that an address is theirs; uses of canned replies are counted
//	   an audit log of reading tickets, and of all changes that give access to patrons' data; it ends after two years
//	   staff whom an admin connects with their accounts on the library's own XMPP server
//	   chats that ring in closed browsers; events say who has changed a patron's name, and whose ticket was made at once
//	   links to the library's own XMPP server that break; fixed lines for those whom the desk connects with it
//	   webhooks; files that come with a question; websites with any name before a domain
//	   libraries that share a desk
//	   one command for how far many accounts have read
//	5  whoever has the last word waits in one place; silence starts anew with each owner; a missed chat that returns is announced
//	   a directory gets by name only accounts that nobody has used; namesakes; admins who can't sign in don't stand in for the last one
//	   deputies for those who are away; tickets that were put off are marked as back when their patrons write
//	   urgent chats don't end by silence, keep their staff busy, and stay readable for those who took part
//	   patrons in the queue are told when nobody is on duty; whoever signs out is off duty at once; libraries' helplines
//	   answers go to those whom their writer has seen named; drafts and e-mails to staff keep who that is
//	   drafts that are there when the level rises are for the default recipients
//	   a report that names only a ticket is about its newest mail
//	   other addresses of a mail are offered; spam goes by the writer, not by a form's address
//	   the audit log says what has changed, and has sign-ins, searches, removed FAQs and uses of the figures' address
//	   subjects of mails; messages that become tickets of their own
//	   ids of corrections; a held text ends when it is corrected, retracted or dropped
//	   every break of the link to the library's own XMPP server is told; only the node that holds it posts for its staff
//	   a group is never among an answer's default recipients; mail to somebody outside leaves a ticket's state alone
//	   whoever replies to a mail that wasn't for the patron is known, but not ticked; tickets know which one they were split from
//	   owners are told of changes to their accounts, and can disown them; a new password by link ends devices, a second step other browsers
//	   drafts keep the ids of their lines, which can be corrected and retracted
//	   departments have a name for patrons
//	   the reminder of missed chats counts those that have become tickets
//	   synonyms, websites, searches without a result and undoing end at a library's border; waiting imports are counted for each library
//	   an urgent chat keeps its wait, and can go to its helpers; they leave it when they end their shift
//	   a patron waits once a promise has run out; nobody opens a ticket for a library to which they are a stranger
//	   a ban counts for one library, and for a browser and an address; trainees don't ban, and the library's leads lift bans
//	   chats and tickets stay in their library, and go to its partners only; a group of libraries that all help each other
//	   a library's own contacts, synonyms and patron directory; one that is removed stays closed; leads disable their colleagues
//	   masking spares numbers that identify nobody; imported tickets keep who gets copies
const Level = level6

// Names of the levels, for what Apply does only from a level on. A level can grow until it is released.
const (
	level2 = 2
	level3 = 3
	level4 = 4
	level5 = 5
	level6 = 6
)

// RaiseLevel raises the desk's feature level once every node knows the new one. A program that doesn't know it must stop.
type RaiseLevel struct{ Level uint64 }

func (x *RaiseLevel) apply(s *state) (Reply, error) {
	if x.Level <= s.meta.Level {
		return Reply{}, nil
	}
	for _, n := range find[Node](s, Range{}) {
		if !n.Gone && n.Level < x.Level { // it joined, or went back to an older program, after the leader had looked
			return Reply{}, refuseField(Conflict, "level")
		}
	}
	before := s.meta.Level
	if before < level4 && x.Level >= level4 {
		s.settleOnlyDepartment()
	}
	s.meta.Level = x.Level
	if before < level4 && x.Level >= level4 {
		s.visitTickets()
	}
	if before < level5 && x.Level >= level5 {
		s.addressDrafts()
		s.listJoinedNamesakes()
		s.settlePatrons()
	}
	return s.emit(Event{Kind: LevelRaised, N: x.Level}), nil
}

// FeatureLevel returns the desk's feature level. A program that doesn't know it must not open the desk.
func FeatureLevel(src Source) uint64 {
	return loadMeta(src).Level
}
