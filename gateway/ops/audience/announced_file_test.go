// SPDX-License-Identifier: Apache-2.0

package audience

import (
	"strings"
	"testing"

	"pgregory.net/rapid"
)

var announcements = strings.Split(`The form is attached.
The form's attached
The forms are attached below.
I've attached the form.
I’ve also attached “Guide to EndNote”.
We have attached a guide to the catalogue.
I have attached the form you sent, with my signature.
I attached the article for you.
I have attached the form mentioned in my last email.
I attached the form that I forgot in my previous message.
I've attached the form from my earlier email.
I have attached a correction to my last email.
I attached the form to my last email, but I have attached it again.
Attached is the article you requested.
Attached are the two scans.
Attached you will find the invoice.
Attached please find the form.
Please find attached the form.
Please find the form attached.
Please find your attached receipt.
You'll find it attached.
I'm sending you the attached form.
See attached.
Use the loan form (attached).
Form attached!
Your receipt is **attached**.
"form.pdf" is attached.
The form is attached to this email.
A guide is attached to help you start.
It should be attached to this message.
A list of your fees is attached.
The invoice for the fee is attached.
The terms and conditions are attached.
The attached fee schedule explains it.
Fill in the attached form and return it.
If you can't open the attached file, let me know.
If you need it, the form is attached.
No problem, the form is attached.
Your file was not attached, but I have attached ours.
Thanks for your patience and see the attached guide.
I attach the form.
I'm attaching the scan.
I am also attaching a map.
Attaching the form now.
I'll attach the form here.
Sorry, I forgot to attach the form.
I enclose a copy.
Enclosed is your receipt.
Please find enclosed the form.
See the attachment.
Please see attachments for details.
The details are in the attachment.
I'm sending it as an attachment.
I've included the form as a PDF attachment.
The attachment contains the chapter.
Attachment: form.pdf
PFA the form.
Here is the PDF you asked for.
Here's a scan of the chapter.
I've included a copy of the article.
I'm sending you the file.`, "\n")

var otherTexts = append(strings.Split(`A fee is attached to the loan.
There is a small fee attached.
There are no strings attached.
This form has a fee attached.
I've included a copy of the rules below.
The fine attached to your account is waived.
I have attached a note to your account.
We attached a hold.
The barcode is attached to the back cover.
The café is attached to the library.
Park in the attached garage.
She is attached to the history department.
The pen is attached by a chain.
We have enclosed study rooms on the second floor.
The phrase must be enclosed in quotation marks.
The phrase is enclosed in quotes.
Thanks for the attached screenshot.
Thank you for the attachment.
The file you attached is empty.
The form that you have attached is the old one.
Your attached file is empty.
Your attachment did not come through.
The attachment didn't come through.
I couldn't open the attachment.
I can't see the attached file.
I have looked at the attached document.
The attached file you sent is damaged.
I don't see anything attached.
Nothing was attached.
There is no file attached.
The file wasn't attached.
It looks like you tried to attach a file.
Did you mean to attach a photo?
Please attach a screenshot.
Could you send it as an attachment?
Please reply with the form attached.
Make sure the form is attached.
A photo must be attached.
The form was attached to my last email.
I attached the form to my last email.
I attached the signed form to my previous message.
We already attached it to an earlier e-mail.
I had attached a copy in my earlier message.
The form is attached in my previous email.
I'll attach it when it arrives.
I can't attach it for copyright reasons.
Attaching files is easy.
We have books on attachment theory.
She is interested in attachment theory.
You wrote "the form is attached".
You wrote 'I've attached the form', but it is missing.
> The form is attached.
See https://example.org/attached for more.
Here is the form: https://example.org/form
Here is the form number.
Here are our opening hours.`, "\n"),
	"Yes.\n\nOn Monday, Mia wrote:\nThe form is attached.",
	"Yes.\n-----Original Message-----\nFrom: Mia\n\nSee attached.",
)

func TestAnnouncedFile(t *testing.T) {
	for _, text := range announcements {
		if AnnouncedFile(text) == "" {
			t.Errorf("%q: found no announcement", text)
		}
	}
	for _, text := range otherTexts {
		if got := AnnouncedFile(text); got != "" {
			t.Errorf("%q: got %q, want nothing", text, got)
		}
	}

	const inline = "On Monday, Mia wrote:\n> I attach my card.\nThanks. The form is attached. Bye"
	if got, want := AnnouncedFile(inline), "The form is attached"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestQuotedAnnouncementsAreSkipped(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		quoted := "> " + strings.Join(rapid.SliceOf(rapid.SampledFrom(announcements)).Draw(t, "quoted"), "\n> ")
		own := rapid.SampledFrom(announcements).Draw(t, "own")
		if got, want := AnnouncedFile(quoted+"\n"+own+"\n"+quoted), AnnouncedFile(own); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func FuzzFileIsFoundBeforeAnyText(f *testing.F) {
	f.Add("“attached\xff 'here\" is\n> on x wrote:")
	f.Fuzz(func(t *testing.T, text string) {
		AnnouncedFile(text)
		if got := AnnouncedFile("See attached.\n" + text); got != "See attached" {
			t.Errorf("got %q, want the first sentence", got)
		}
	})
}
