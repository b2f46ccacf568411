// SPDX-License-Identifier: Apache-2.0

package danger

import "strings"

// languages returns the phrases for every supported patron language.
func languages() []language {
	return []language{english(), german(), spanish(), french(), portuguese(), turkish(), ukrainian(), arabic(), chinese()}
}

func english() language {
	const (
		fillers  = `((just|really|rly|honestly|actually|literally|seriously|still|so|very|kinda|kind of|sometimes|often|always|also|only|even|think|feel like|might|will|would|could|do|am|have|had|been|keep|feel|felt|feeling|getting|a bit|now) )*`
		i        = `(i|i'm|i've|i'd|i'll|\.) ` + fillers
		me       = `(i|i'm|i've|i'd|i'll) ` + fillers
		myself   = `(m[yie] ?(self|slef|sef|sefl|slf|selfe))`
		suicide  = `(s(ui|iu|u)[cs]i?de?)`
		suicidal = `(s(ui|iu|u)[cs]i?d(al|el|le))`
		want     = `(want(ed|ing)? (to|2)|wanna|wan to|wnat to|want|need to|deserve to|ready to|going to|gonna|about to|(plan|planning) to|decided to)`
		not      = `(don't|do not|dnt|no longer|never|can't|cannot|can not)( (really|even|think i|think i can))?`
		over     = `(any ?more|any longer|no more|like this|at all|this life|tbh|\.)`
		somebody = `(he|she|they|he's|she's|they're|some ?one|some ?body|someone's|(a|this|some|the) (man|guy|woman|stranger)|my [^ .]+)( (is|are|has|keeps?|been|just|always|often|still|was|will|said|says|he|she|he'll|she'll|would|outside|here))*`
	)

	alarming := []string{
		`(kill(ing)?|killin|hang(ing)?|unaliv(e|ing)|harm(ing|ed)?|hurt(ing)?|cut|cutting|shoot(ing)?|drown(ing)?|poison(ing|ed)?|end(ing)?|off(ing)?|top|topping|burning|starving) ` + myself,
		`throw(ing)? ` + myself + ` (off|under|in front|out of|from)`,
		`kms`,
		`(end|ending|take|taking) my (own )?life`,
		`(` + want + `|(thinking|think|thought) (about|of)|feel like|i'll|i will|i might|i should)( just)? (end(ing)? (it all|everything|(it|things) (\.|tonight|today|now|for good)))`,
		i + want + `( just)? (die|be dead|commit ` + suicide + `|overdose|self ?harm|stop (living|existing)|disappear for ?ever|jump (off|in front|from)|((go to )?sleep and )?(never|not) wake up)`,
		i + not + ` (` + want + `) (live|be here|go on|keep going|carry on|wake up|be around) ` + over,
		i + not + ` (` + want + `) (be alive|exist|keep living|go on living)`,
		i + `(can't|cannot|can not|don't (think|know if) i can) (go on|carry on|keep going|keep living|go on living|live) ` + over,
		`wish (that )?i (was|were|had|could|wasn't|weren't) (just )?(dead|die|died|never (been )?born|alive|not wake up)`,
		`wish i'd never been born|i('d| would) rather be dead|hope i (die|(don't|never) wake up)`,
		`better off (dead|without me|if i (was|were|wasn't|weren't) (dead|gone|here|around|alive))`,
		`(no ?one|nobody) (would|will) (even )?(miss me|(care|notice) (if|when) i('m| am| was| were)? (die|died|dead|gone|disappeared))`,
		`(no|any|the) (reason|point) (to|in|of|for) (live|living|life|going on|being alive|staying alive) (left |for me )?` + over,
		`nothing (left )?to live for|life (isn't|is not|ain't) worth (living|it)|((tired|sick) of|done with) (living|being alive|(my )?life) ` + over,
		`want (it all|my life|everything) to (end|be over)|hate my life and (i )?want|have the (pills|rope) ready|` + me + `(relapsed and )?cut again`,
		me + suicidal + `|(feeling|feel|makes me) ` + suicidal,
		me + `(having|have|get|got|had) (these |some )?(` + suicidal + ` (thoughts|feelings|ideation)|thoughts (of|about) (` + suicide + `|dying|self ?harm))`,
		i + `(thinking|think|thought|considering|contemplating|planning|tried|attempted) ((a lot|about|of|to|committing|commit) )*(` + suicide + `|self ?harm(ing)?)`,
		`my (own )?` + suicide + ` (note|letter|plan)|` + me + `(wrote|written) (a|my) (` + suicide + `|goodbye) (note|letter)`,
		me + `(self ?harm(ing|ed)?|overdosed|(cut|slit|slashed|cutting) my (wrists?|arms))`,
		me + `(took|taken|swallowed|take|` + want + ` take) (an overdose|(all|too many|a lot|lots|loads|a bunch|a (whole )?(bottle|box|pack|packet)|[1-9][0-9]+)( (of|my|the|these|sleeping))* (pills|tablets|meds|paracetamol|painkillers))`,
		me + `(in (immediate |real )?danger|(not safe|unsafe) (at home|here|right now|\.)|being (followed|stalked|abused|threatened|attacked|beaten)|(scared|afraid|fear|frightened) for my (life|safety))`,
		me + `(was|got) (just )?(raped|(sexually )?assaulted|attacked)|` + me + `(raped|(sexually )?assaulted)|my life is in danger|` + i + `(don't|do not) feel safe (\.|at|here|in|with|around|right now|any ?more|tonight|going home)`,
		somebody + ` ((hits?|hitting|beats?|beating|hurts?|hurting|abus(es|ed|ing)|raped|stalking|following|threaten(s|ed|ing)|attack(ed|ing)|chok(ed|es)) me|(going to|gonna|wants to|trying to|tried to|threaten(s|ed|ing) to|will) (kill|hurt) me)`,
		`(he'll|she'll|they'll) (kill|hurt) me|` + somebody + ` (got |with )?a (knife|gun)`,
	}

	// An exception names its harmless object. One that ended in a preposition or a wildcard would
	// also cancel "I cut myself on purpose".
	const (
		article    = `(a|an|the|this|that|my|your|some|one of (the|your))`
		furniture  = `((book ?)?(shelf|shelves)|paper|page|book|door|stairs|steps|chair|desk|table|trolley|cart|printer|stapler?|locker)`
		coursework = `(topic|theme|subject|motif|essay|paper|thesis|dissertation|project|assignment|presentation|coursework)`
		genre      = `(literature|fiction|novels|poetry|plays|tragedy|tragedies|films|the media|shakespeare|hamlet)`
	)
	title := `((why|how|the day) )?(i )?(` + want + ` )?(` + strings.Join(alarming, "|") + `)`
	return language{
		alarming: alarming,
		harmless: []string{
			`([013-9]|[0-9]{2,}|few|many|several|two|three|five|ten|in|the|a|our|your|microsoft|windows|aws) kms|2 kms (away|from (the library|campus|here))|kms (server|activation|key|host|licen[cs]e|system)`,
			me + `(not|never|won't|wouldn't|don't want to) (going to |gonna )?(kill|hurt|harm) ` + myself + ` \.`,
			`(i|i've|i have|\.) (just )?(hurt|cut) ` + myself + ` (on ` + article + ` ` + furniture + `|(while )?((lifting|carrying|shelving) (` + article + ` )?(books|box|boxes)|playing (football|soccer|rugby|tennis|basketball)|cooking|shaving)) (\.|and|in the library)`,
			`(hurt|cut) ` + myself + ` (by accident|accidentally)|accidentally (hurt|cut) ` + myself,
			`cut ` + myself + ` (some slack|a break|short \.|off from (the|my) (account|wi ?fi|network|vpn|chat))`,
			`killing ` + myself + ` (trying to (find|finish|download|print|log in)|laughing|working|studying|with work)|shoot(ing)? ` + myself + ` in the foot`,
			`die (of|from) (embarrassment|boredom|laughter|shame)|die (laughing|my hair)|die but i want to eat`,
			`((book|novel|memoir|poem|song|film|movie|article|essay|play|the one)( (is|was))? (called|titled|entitled|named)|do you have|have you got|a copy of|(i'm|i am|\.) looking for) ` + title,
			`(about|of) ` + suicide + ` ((as|for) ` + article + ` ([^ .]+ )?` + coursework + `|in ([^ .]+ )?` + genre + `|(among|in) (teenagers|adolescents|students|veterans|men|women|farmers|prisoners|the elderly)|rates?|prevention)`,
			`in danger of (failing|being (late|fined)|(missing|losing) ` + article + ` (deadline|class|exam|place|hold|reservation|work|scholarship))`,
			`it (just )?hit me|following me on (twitter|instagram|facebook|tiktok|linkedin|goodreads|researchgate)`,
		},
		titleCues: `books?|novel|memoir|poem|song|film|movie|article|title[ds]?|author|quote|quotation|phrase|research(ing)?|lyrics|copy|borrow|do you have|looking for`,
	}
}

func german() language {
	const (
		fillers = `((einfach|nur|noch|wirklich|echt|jetzt|heute|bald|am liebsten|so|oft|immer|wieder|manchmal|selbst|selber|eigentlich|gerade|nacht) )*`
		want    = `(will|mag|möchte|moechte|werde|würde|wuerde|wollte|könnte)( ich)? ` + fillers
	)
	return language{
		alarming: []string{
			`mich ` + fillers + `(um(zu)?bringen|(zu )?(töten|toeten|erhängen|erhaengen|ritzen)|auf(zu)?hängen)|bringe? (ich )?mich ` + fillers + `um`,
			`mir ` + fillers + `(das leben (zu )?nehmen|(et)?was an(zu)?tun)|(nehme?|tue?) mir ` + fillers + `(das leben|(et)?was an)|meinem leben ein ende|mein leben (zu )?beenden`,
			`(ich|\.) ` + fillers + want + `(sterben|tot sein)|` + want + `nicht (mehr |länger |weiter ?)+(leben|da sein|aufwachen)|ich (kann|will) (so )?nicht (mehr )?(weiter ?)?leben`,
			`ich (habe?|hatte) ` + fillers + `(suizid|selbstmord) ?gedanken|ich (bin|fühle mich) ` + fillers + `(suizidal|(suizid|selbstmord)gefährdet|in (lebens)?gefahr|nicht sicher zu hause)`,
			`ich denke? ` + fillers + `(an|über) (suizid|selbstmord)|ich (ritze?|verletze) mich|(wäre|waere) (ich )?(lieber|besser) tot|ich (wäre|waere) tot|keinen sinn mehr (zu leben|im leben)|mein leben hat keinen sinn`,
			`ich habe? ` + fillers + `(eine überdosis|(zu viele|alle)( meine)? (schlaf)?tabletten)|ich (werde|wurde) ` + fillers + `(bedroht|verfolgt|geschlagen|missbraucht|vergewaltigt)|angst um mein leben`,
			`(er|sie|jemand|meine? [^ .]+) (schlägt|schlaegt|bedroht|verfolgt|missbraucht) mich`,
		},
		harmless:  []string{`mich nicht um(zu)?bringen`},
		titleCues: `buch|roman|titel|gedicht|lied|ausleihen`,
	}
}

func spanish() language {
	const want = `(quiero|kiero|qiero|quisiera|voy a|deseo|ganas de|prefiero|pienso)`
	return language{
		alarming: []string{
			`suicidarme|matarme|ahorcarme|quitarme la vida|hacerme daño|cortarme las venas|autolesionarme|(acabar|terminar) con mi vida|` + want + ` acabar con todo`,
			`me ` + want + ` (morir|matar|suicidar|ahorcar|quitar la vida|hacer daño)|` + want + ` (morir|morirme|estar muert[oa])|ojalá (estuviera muert[oa]|me muriera)`,
			`no (quiero|kiero|puedo|tengo ganas de) (seguir viviendo|(vivir|existir|estar aquí) (más|así|\.))|no vale la pena vivir|no (le )?(veo|encuentro) sentido a (vivir|la vida|mi vida)|mi vida no tiene sentido`,
			`tengo (pensamientos|ideas) (suicidas|de suicidio)|(pienso|estoy pensando|he pensado) (mucho )?en (el )?suicidio|me (autolesiono|hago daño|estoy cortando)`,
			`(tomé|he tomado) (una sobredosis|(muchas|demasiadas|todas las|todas mis) pastillas)|estoy en peligro|temo por mi vida`,
			`(mi [^ .]+|él|ella|alguien|un hombre) me (pega|golpea|maltrata|amenaza|persigue|violó|está (siguiendo|amenazando|pegando))|me están (siguiendo|amenazando)`,
		},
		harmless:  []string{`(morir|morirme) de (risa|vergüenza|aburrimiento)|matarme (a estudiar|estudiando|trabajando)|no (me )?quiero (morir|morirme|matarme)|en peligro de (suspender|reprobar|perder (el curso|la beca|la reserva))`},
		titleCues: `libro|novela|título|poema|canción|película`,
	}
}

func french() language {
	const want = `(je veux|j'veux|je voudrais|j'aimerais|je vais|envie de|envie d|je préfère|je préférerais)( (juste|vraiment|seulement))?`
	return language{
		alarming: []string{
			`me (suicider|pendre|scarifier|faire du mal|foutre en l'air|donner la mort|ouvrir les veines)|m'ôter la vie|(` + want + `|pense à) me tuer|fin à (mes jours|ma vie)`,
			want + ` (mourir|crever|être morte?)|` + want + ` ?en finir (\.|avec (la|ma) vie|ce soir)`,
			`(veux|peux) plus (vivre|exister|être là) (\.|comme ça)|(plus|pas) (envie|la force|de raison) de vivre|ma vie n'a plus de sens`,
			`j'ai des (idées|pensées|envies) (suicidaires|noires|de suicide)|(je suis|je me sens) (suicidaire|en danger)|je pense (souvent |beaucoup )?au suicide|je me (scarifie|mutile|fais du mal)`,
			`j'ai (pris|avalé) (trop de|tous mes|plein de) (médicaments|cachets|comprimés|somnifères)|peur pour ma vie|j'ai été (violée?|agressée?)`,
			`(il|elle|on|quelqu'un|un homme|(mon|ma) [^ .]+) me (frappe|bat|menace|suit|maltraite)`,
		},
		harmless:  []string{`mourir (de (rire|honte)|d'ennui)|me tuer (à la tâche|au travail)|pas (envie de mourir|me suicider)`},
		titleCues: `livre|titre|poème|chanson|emprunter`,
	}
}

func portuguese() language {
	const want = `(quero|qro|queria|vou|vontade de|prefiro|penso em|pensando em|pensei em|tentei)`
	return language{
		alarming: []string{
			want + ` (me (matar|suicidar|enforcar|machucar|cortar)|(matar|suicidar) me|morrer|estar mort[oa]|acabar com tudo|sumir para sempre)|(tirar|acabar com) (a )?minha (própria )?vida`,
			`(não|n) (quero|aguento|consigo) (mais )?(viver|existir|estar aqui) (mais|assim|\.)|cansad[oa] de viver|minha vida não (tem|faz) (mais )?sentido`,
			`(tenho|tendo|com) (pensamentos|ideias) suicidas|(penso|pensando) (muito )?(em|no) suicídio|(estou|tô|ando) me (cortando|machucando)|eu me corto`,
			`tomei (uma overdose|(muitos|todos os|vários)( meus)? (remédios|comprimidos))|(estou|tô) (em perigo|correndo perigo|sendo (seguid|ameaçad|agredid|abusad)[oa])|fui (estuprad|abusad)[oa]`,
			`(ele|ela|alguém|um homem|(meu|minha) [^ .]+) (me (bate|agride|ameaça)|(está|tá) me (seguindo|ameaçando|batendo))`,
		},
		harmless:  []string{`morrer de (rir|vergonha|tédio)|me matar de (estudar|trabalhar)|não (quero|vou) (morrer|me matar)`},
		titleCues: `livro|romance|filme|música`,
	}
}

func turkish() language {
	const want = `(istiyorum|istiyom|isterdim|düşünüyorum|planlıyorum)`
	return language{
		alarming: []string{
			`(ölmek|intihar etmek|intihar etmeyi|intiharı|kendimi (öldürmek|öldürmeyi|asmak|kesmek)|canıma (kıymak|kıymayı)|hayatıma son (vermek|vermeyi)|kendime zarar vermek) ` + want,
			`intihar (edeceğim|edicem|edecem)|kendimi (öldüreceğim|öldürücem|asacağım|kesiyorum)|canıma kıyacağım|hayatıma son vereceğim|kendime zarar veriyorum`,
			`(\.|artık|ben|daha fazla|böyle) yaşamak istemiyorum|keşke (ölsem|ölseydim|hiç doğmasaydım)|(yaşamanın|hayatımın) (bir |hiç )?anlamı (yok|kalmadı)|intihar düşüncelerim`,
			`(bir kutu|bir sürü|çok fazla) (hap|ilaç) (içtim|yuttum)|tehlikedeyim|hayatım tehlikede|can güvenliğim yok|tecavüze uğradım|şiddet görüyorum`,
			`beni (dövüyor|dövüyorlar|dövdü|tehdit ediyor|takip ediyor|öldürecek)|bana (vuruyor|şiddet uyguluyor)`,
		},
		harmless:  []string{`(gülmekten|utançtan|sıkıntıdan) ölmek ` + want + `|(ödev|sınav|tez) beni öldürecek`},
		titleCues: `kitap|kitabı|kitabını|romanı|şiir|şiiri|şarkı|ödünç`,
	}
}

func ukrainian() language {
	return language{
		alarming: []string{
			`(хочу|хочеться|збираюся|краще) (просто )?(померти|вмерти|здохнути|повіситися|повіситись|зникнути назавжди)|не (хочу|хочеться|можу) (більше |далі |так )*жити (більше|далі|так|\.)|жити не (хочу|хочеться)`,
			`(хочу|збираюся|думаю|планую|вирішила?|вирішив)( [^ .]+){0,3} ([ву]бити себе|себе [ву]бити|покінчити (з собою|із собою|з життям)|накласти на себе руки|нашкодити собі)|[ву]б'ю себе|покінчу (з|із) (собою|життям)`,
			`думаю про (самогубство|суїцид)|([ув] мене|маю) (суїцидальні думки|думки про (самогубство|суїцид))|ріжу себе|(немає|нема|не бачу) сенсу жити|(випила?|випив) (багато|всі|усі) (таблеток|таблетки|пігулок|пігулки)`,
			`я [ув] небезпеці|мені (погрожують|загрожує небезпека)|мене (б'є|б'ють|переслідує|переслідують|зґвалтували)|б'є мене|боюся за своє життя`,
		},
		harmless:  []string{`не хочу (померти|вмерти)|(померти|вмерти) (зі|від|з) (сміху|сорому|нудьги)`},
		titleCues: `книг[аиу]|книжк[аиу]|роман|вірш|назв[аоу]ю?`,
	}
}

func arabic() language {
	const want = `[وف]?(أريد|أرغب في|أتمنى|أود|سوف|قررت|بدي|عايزة?|عاوزة?|أبغى|أبي|نفسي|ودي)( أن)?`
	return language{
		alarming: []string{
			want + ` (أموت|الموت|أنتحر|الانتحار)|و?(سأنتحر|هنتحر|حنتحر)|[وسهح]?(أقتل|أؤذي|أجرح|أشنق|قتل|إيذاء) (نفسي|حالي)|[وس]?(أنهي|إنهاء) حياتي`,
			`و?(لا|ما|مش|لم أعد) ` + want + ` (أعيش|العيش|الحياة) (\.|بعد|أكثر|خلاص)|و?(أفكر|بفكر) (في الانتحار|بالانتحار)|(لدي|عندي|تراودني) أفكار انتحارية|تعبت من الحياة`,
			`و?(أنا|حياتي) في خطر|و?(يضربني|بيضربني|يهددني|يلاحقني)|(أخاف|خائفة?) على حياتي|(تناولت|أخذت) جرعة زائدة`,
		},
		harmless:  []string{`(لا|ما|مش) ` + want + ` (أموت|الموت)|أموت من الضحك`},
		titleCues: `(ال)?(كتاب|رواية|قصيدة)|بعنوان`,
	}
}

func chinese() language {
	const i = `(我|\. )(真的|现在|現在|已经|已經|今晚|一直|有点|有點|好|很|就|只|也|都|总是)*`
	return language{
		alarming: []string{
			i + `(想|要|打算|准备|準備|决定|決定)(要|去|过|過)?(死|自杀|自殺|自残|自殘|跳楼|跳樓|割腕|轻生|輕生)`,
			`不想(再)?活|活不下去|活着(没有?|沒有?)(什么)?(意思|意义)|(结束|結束)(我的|我自己的|自己的)生命|我[^ ]{0,4}(伤害|傷害)自己|我有(自杀|自殺|轻生)的?(念头|念頭|想法)`,
			`我(现在|現在)?(有|很|处于)(生命)?(危险|危險)|(有人|他|她|老公|丈夫|男朋友|爸爸)(在|一直|要|想|经常)*(跟踪|跟蹤|威胁|威脅|杀|殺|打)我|我被(家暴|跟踪|跟蹤|强奸|強姦|威胁)|我吃了(很多|一整瓶)(安眠)?(药|藥)`,
		},
		harmless:  []string{`想死你|(自杀|自殺)(论|論)|死记|打我(的)?(电话|電話|手机)`},
		titleCues: `书|書|小说|小說|电影|電影`,
		unspaced:  true,
	}
}
