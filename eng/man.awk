# Converts the help text of one command to a man page. eng/man.sh sets the variables name and synopsis.
# The indentation of a line says what the line is. CommandHelp.cs defines that layout.

# Makes roff print the text as it is, so that flags and examples can be copied from the page.
function escaped(text,    result, i, letter) {
  sub(/^ +/, "", text)
  for (i = 1; i <= length(text); i++) {
    letter = substr(text, i, 1)
    result = result (letter in escapes ? escapes[letter] : letter)
  }
  return (result ~ /^\./ ? "\\&" : "") result
}

function end_example() {
  if (in_example) print ".EE"
  in_example = 0
}

BEGIN {
  escapes["\\"] = "\\e"
  escapes["-"] = "\\-"
  escapes["'"] = "\\(aq"
  escapes["`"] = "\\(ga"
  escapes["~"] = "\\(ti"
  escapes["^"] = "\\(ha"
  print ".TH " escaped(toupper(name)) " 1 \"\" Praetor \"Praetor Manual\""
  print ".nh\n.ad l"
  print ".SH NAME\n" escaped(name) " \\- " escaped(synopsis)
}

NR == 1 {
  sub(/^Usage: /, "")
  print ".SH SYNOPSIS\n" escaped($0)
  next
}

/^$/ {
  end_example()
  after_blank = 1
  next
}

/^(Subcommands|Available commands are):$/ {
  print ".SH " (section = "COMMANDS")
  next
}

/^[^ ]/ {
  print ".SH " (section = toupper($0))
  next
}

section == "COMMANDS" {
  print ".TP\n.BR " escaped(name "-" $1) " (1)"
  $1 = ""
  print escaped($0)
  next
}

section ~ /OPTIONS$/ {
  print (/^  -/ ? ".TP\n\\fB" escaped($0) "\\fR" : escaped($0))
  next
}

{
  if (section == "") print ".SH " (section = "DESCRIPTION")
  else if (after_blank && section == "DESCRIPTION") print ".PP"
  after_blank = 0
  if (/^      / && !in_example) {
    print ".EX"
    in_example = 1
  }
  print escaped($0)
}

END { end_example() }
