// SPDX-License-Identifier: Apache-2.0

package setup

import "refdesk/cluster/desk"

// DefaultSavedReplies returns the shared saved replies of a new desk, in English, Spanish and French.
func DefaultSavedReplies() []desk.SavedReply {
	var out []desk.SavedReply
	for _, r := range [][4]string{
		{
			"hello", "Hello, this is {me}. How can I help?",
			"Hola, soy {me}. ¿En qué puedo ayudarte?",
			"Bonjour, ici {me}. Comment puis-je vous aider ?",
		},
		{
			"details", "Can you tell me a little more about what you’re looking for?",
			"¿Puedes contarme un poco más sobre lo que buscas?",
			"Pouvez-vous m’en dire un peu plus sur ce que vous cherchez ?",
		},
		{
			"moment", "One moment, please. I’ll have a look.",
			"Un momento, por favor. Voy a mirarlo.",
			"Un instant, s’il vous plaît. Je regarde.",
		},
		{
			"team", "I’ll ask my colleagues. One moment, please.",
			"Voy a preguntar a mi equipo. Un momento, por favor.",
			"Je me renseigne auprès de mes collègues. Un instant, s’il vous plaît.",
		},
		{
			"by-email", "I need a bit more time for this. May I email you? What’s your email address?",
			"Necesito un poco más de tiempo para esto. ¿Puedo escribirte por correo electrónico? ¿Cuál es tu dirección?",
			"Il me faut un peu plus de temps. Puis-je vous écrire par e-mail ? Quelle est votre adresse ?",
		},
		{
			"anything-else", "Is there anything else I can help you with?",
			"¿Puedo ayudarte con algo más?",
			"Puis-je vous aider pour autre chose ?",
		},
		{
			"goodbye", "You’re welcome. Have a good day!",
			"De nada. ¡Que tengas un buen día!",
			"Je vous en prie. Bonne journée !",
		},
	} {
		holding := r[0] == "moment" || r[0] == "team" || r[0] == "by-email"
		for i, ending := range []string{"", ".es", ".fr"} {
			out = append(out, desk.SavedReply{Name: r[0] + ending, Text: r[i+1], Holding: holding && ending == ""})
		}
	}

	return out
}
