// Generates templates from a seed, executes each with Go's text/template, and prints one JSON object a line: templates SEED COUNT.
// It uses only what Go 1.19 and 1.26 do alike. The data is the same as SampleData.cs.
package main

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"strconv"
	"strings"
	"text/template"
)

type Pair struct {
	Name string
	Port int
}

func (p Pair) Join(separator string) string { return p.Name + separator + strconv.Itoa(p.Port) }

// No integer in it is an index of its lists or strings: Go 1.19 rejected such an argument of slice.
var data = map[string]interface{}{
	"I": 42, "L": int64(-7), "U": uint64(1 << 63), "F": 2.5, "B": true, "S": "añb <&'\">", "E": "", "X": "a\xff\n",
	"Names": []string{"x", "y z"}, "Any": []interface{}{1, "two", nil, 4.5}, "None": []string{},
	"Meta": map[string]string{"b": "2", "a": "1"}, "Tree": map[string]interface{}{"k": map[string]interface{}{"n": 99}, "z": false},
	"Pair": Pair{"web", 80},
}

var functions = template.FuncMap{
	"upper":  func(text string) string { return "^" + text },
	"double": func(number int) int { return 2 * number },
	"join":   func(separator string, all []string) string { return strings.Join(all, separator) },
}

var random *rand.Rand

func pickOne(all ...string) string { return all[random.Intn(len(all))] }

func some(limit int, one func() string) (text string) {
	for n := random.Intn(limit + 1); n > 0; n-- {
		text += one()
	}
	return text
}

func number() string {
	switch random.Intn(4) {
	case 0:
		return pickOne("0x1F", "0o17", "017", "0b11", "1_000", "'a'", `'\n'`, "'é'", "0x1p-2", "-0.0", "1e3", "9223372036854775807", "1114112")
	case 1:
		return strconv.FormatFloat(float64(random.Intn(4000)-1000)/8, 'f', 3, 64)
	case 2:
		return fmt.Sprintf("%d.%de%d", random.Intn(100), random.Intn(1000000), random.Intn(40)-20)
	}
	return strconv.Itoa(random.Intn(6) - 1)
}

func format() string {
	return `"` + some(3, func() string {
		return "%" + some(2, func() string { return pickOne("+", "-", "#", " ", "0") }) + pickOne("", "", "", "3", "12", "*", "[2]", "[1]*") +
			pickOne("", "", "", ".", ".0", ".2", ".9", ".*") + pickOne(strings.Split("v v v s s d d q f f e g G c o t T U z %", " ")...) + pickOne("", "|")
	}) + `"`
}

func operand(depth int) string {
	switch n := random.Intn(12); {
	case n < 3:
		return number()
	case n < 5:
		return pickOne(`"a"`, `""`, `"b"`, "`r\\`", `"é\t\x80"`, "true", "false")
	case n < 9 || depth == 0:
		return pickOne(strings.Split("$v $v $.I $.L $.U $.F $.B $.S $.E $.X $.Names $.Any $.None $.Meta $.Meta.a $.Tree $.Tree.k.n $.Pair $.Pair.Port", " ")...)
	}
	return "(" + pipeline(depth-1) + ")"
}

func command(depth, piped int) string {
	operands := func(count int) (text string) {
		for ; count > piped; count-- {
			text += " " + operand(depth)
		}
		return text
	}
	switch random.Intn(9) {
	case 0, 1, 2:
		return "printf " + format() + operands(random.Intn(4))
	case 3:
		return pickOne("eq", "ne", "lt", "le", "gt", "ge") + operands(2)
	case 4:
		return pickOne("not", "len", "upper", "double", "join `,`", "$.Pair.Join") + operands(1)
	case 5:
		return pickOne("index", "slice") + pickOne(" $.Names", " $.Meta", " $.Tree", " $.S") + operands(1+random.Intn(2))
	}
	return pickOne("and", "or", "print", "println", "html", "js", "urlquery") + operands(1+random.Intn(3))
}

func pipeline(depth int) string {
	first := operand(depth)
	if random.Intn(3) > 0 {
		first = command(depth, 0)
	}
	if random.Intn(4) == 0 {
		return first + " | " + command(depth, 1)
	}
	return first
}

func action(text string) string {
	return pickOne("{{", "{{ ", "{{- ") + text + pickOne("}}", " }}", " -}}")
}

func body(depth int, inRange bool) string {
	return some(3, func() string {
		otherwise := func() string {
			return some(1, func() string { return action("else") + body(depth-1, false) }) + action("end")
		}
		switch n := random.Intn(12); {
		case n < 2:
			return pickOne(" ", "a", " b\n", "{{/* c */}}", "{{- /* c */ -}}")
		case n < 3:
			return action(pickOne("$v := ", "$v = ") + pipeline(1))
		case n < 4 && inRange:
			return action(pickOne("break", "continue", ".", "$i"))
		case n < 8 || depth <= 0:
			return action(pipeline(1))
		case n < 9:
			return action(pickOne("if ", "with ", "with $v := ")+pipeline(1)) + body(depth-1, inRange) + otherwise()
		case n < 10:
			return action("if "+operand(0)) + body(depth-1, inRange) + action("else if "+operand(0)) + body(depth-1, inRange) + otherwise()
		case n < 11:
			return action(`template "t" ` + operand(0))
		}
		return action(pickOne("range $i := ", "range $i, $w := ")+pickOne("$.Names", "$.Any", "$.None", "$.Meta", "$.Tree")) + body(depth-1, true) + otherwise()
	})
}

// One template in five gets a mistake of syntax.
func damaged(text string) string {
	characters := []rune(text)
	if at := random.Intn(len(characters)); random.Intn(5) == 0 {
		return string(characters[:at]) + pickOne("", "(", "|", "{{", "}}", `"`, "$", " = ", "{{end}}", "{{else}}", "-", ",") + string(characters[at+1:])
	}
	return text
}

func main() {
	seed, _ := strconv.ParseInt(os.Args[1], 10, 64)
	count, _ := strconv.Atoi(os.Args[2])
	random = rand.New(rand.NewSource(seed))
	for ; count > 0; count-- {
		text := `{{define "t"}}<{{.}}>{{end}}{{$v := 1}}` + damaged(action(pipeline(1))+body(2, false))
		var output strings.Builder
		parsed, err := template.New("").Funcs(functions).Parse(text)
		if err == nil {
			err = parsed.Execute(&output, data)
		}
		result := map[string]interface{}{"Text": text, "Output": []byte(output.String()), "Error": []byte{}}
		if err != nil {
			result["Error"] = []byte(err.Error())
		}
		_ = json.NewEncoder(os.Stdout).Encode(result)
	}
}
