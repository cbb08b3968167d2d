using Praetor.Templates.Functions;
using Praetor.Templates.Values;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Templates.Tests;

/// <summary>
/// What the comparison with Go 1.19 cannot show: later additions to the language, the texts of errors, options and
/// bounds.
/// </summary>
public sealed class TemplateTests
{
    [Theory]
    [InlineData("{{range 3}}{{.}}{{end}}|{{range $i := .L}}x{{else}}none{{end}}", "012|none")]
    [InlineData("{{with .E}}a{{else with .I}}{{.}}{{else}}c{{end}}", "42")]
    [InlineData("{{$i := 0}}{{$e := 0}}{{range $i, $e = .Names}}{{end}}{{$i}} {{$e}}", "1 y z")]
    [InlineData("""{{block "b" 1}}<{{.}}>{{end}}{{template "b" 2}}""", "<1><2>")]
    [InlineData("""{{printf "%x|% #X|%#b|%05s" "Az" "é" 5 "ab"}}""", "417a|0XC3 0XA9|0b101|000ab")]
    [InlineData(
        """{{slice "añb" 0 2 | printf "%q"}}{{slice "añb" 2 | len}}{{.Missing}}{{.Missing.Deeper}}""",
        "\"a\\xc3\"2<no value><no value>"
    )]
    public void Template_gives_its_output(string text, string output) => Assert.Equal(output, SampleData.Render(text));

    [Theory]
    [InlineData("a\n{{ print \"x\"", "template: :2: unclosed action")]
    [InlineData("{{ if true }}\n", "template: :2: unexpected EOF")]
    [InlineData("{{ if false }}{{ lower 1 }}{{ end }}", "template: :1: function \"lower\" not defined")]
    [InlineData("{{ print 1, 2 }}", "template: :1: unexpected \",\" in operand")]
    [InlineData("{{ with 1 }}{{ else if 2 }}{{ end }}", "template: :1: unexpected <if> in input")]
    [InlineData(
        "é{{ 5 | upper }}",
        "template: :1:9: executing \"\" at <upper>: wrong type for value; expected string; got int"
    )]
    [InlineData(
        "{{ $.Pair.port }}",
        "template: :1:4: executing \"\" at <$.Pair.port>: can't evaluate field port in type interface {}"
    )]
    [InlineData(
        "{{ eq 1 1.0 }}",
        "template: :1:3: executing \"\" at <eq 1 1.0>: error calling eq: incompatible types for comparison: int and float64"
    )]
    [InlineData(
        "{{ define \"t\" }}\n{{ nil }}{{ end }}{{ template \"t\" }}",
        "template: :2:3: executing \"t\" at <nil>: nil is not a command"
    )]
    public void Error_has_the_text_and_the_place_of_Go(string text, string error) =>
        Assert.Equal(error, Assert.Throws<TemplateException>(() => SampleData.Render(text)).Message);

    [Fact]
    public void Error_of_parsing_has_a_column_and_its_line_too() =>
        Assert.Equal(
            new TemplatePlace(2, 5, "b {{ lower }}"),
            Assert.Throws<TemplateException>(() => SampleData.Render("a\nb {{ lower }}\nc")).Place
        );

    [Fact]
    public void Options_choose_the_delimiters_and_what_a_missing_key_gives()
    {
        var options = new TemplateOptions
        {
            LeftDelimiter = "[[",
            RightDelimiter = "]]",
            MissingKey = MissingKey.Zero,
        };

        Assert.Equal("{{}}<no value>", SampleData.Render("{{ [[- .Meta.none -]] }}[[.Tree.none]]", options));
        AssertFails(
            "nil pointer evaluating interface {}.deeper",
            () => SampleData.Render("[[.Tree.none.deeper]]", options)
        );
        AssertFails(
            "map has no entry for key \"none\"",
            () => SampleData.Render("[[.Meta.none]]", options with { MissingKey = MissingKey.Error })
        );
    }

    [Theory]
    [InlineData(
        """{{define "t"}}{{if 1}}{{print (print 1)}}{{template "t"}}{{end}}{{end}}{{template "t"}}""",
        "exceeded maximum template depth"
    )]
    [InlineData("""{{$s := "a"}}{{range 64}}{{$s = print $s $s}}{{end}}""", "exceeded maximum length")]
    [InlineData("""{{range 100}}{{printf "%1000000d" 1}}{{end}}""", "exceeded maximum length")]
    public void Endless_template_stops_at_a_limit(string text, string error) =>
        AssertFails(error, () => SampleData.Render(text));

    [Theory]
    [InlineData("{{if 1}}", "")]
    [InlineData("(", "{{")]
    public void Deep_nesting_is_rejected(string repeated, string start) =>
        AssertFails(
            "exceeded maximum depth of nesting",
            () => SampleData.Render(start + string.Concat(Enumerable.Repeat(repeated, 100_000)))
        );

    [Fact]
    public void Map_that_contains_itself_is_not_printed()
    {
        var map = new GoMap(GoType.AnyMap, []);
        map.Entries["self"] = map;

        AssertFails(
            "exceeded maximum depth",
            () => Template.Parse("{{.}}", new FunctionSet()).Execute(map, CancellationToken.None)
        );
    }

    [Fact]
    public void Cancellation_ends_a_loop_that_prints_nothing()
    {
        using var stop = new CancellationTokenSource();
        var functions = new FunctionSet().Add(
            "stop",
            () =>
            {
                stop.Cancel();
                return "";
            }
        );
        var template = Template.Parse("{{range 9223372036854775807}}{{if eq . 5}}{{stop}}{{end}}{{end}}", functions);

        Assert.Throws<OperationCanceledException>(() => template.Execute(null, stop.Token));
    }

    [Fact]
    public void Function_renders_a_defined_template_apart_from_the_output()
    {
        var functions = new FunctionSet().Add(
            new TemplateFunction("render", [GoType.String], static (run, all) => run.Render($"{all[0]}", "dot"))
        );
        var template = Template.Parse(
            """{{define "t"}}<{{.}}>{{end}}a{{render "t" | len}}{{render "none"}}""",
            functions
        );

        Assert.Equal("a5<no value>", template.Execute(null, CancellationToken.None));
    }

    [Fact]
    [FuzzTarget(typeof(Template))]
    public void Damaged_template_fails_only_with_its_own_exception() =>
        DecoderFuzz.RunTexts(
            [
                """{{define "t"}}{{.}}{{end}}{{range $i, $e := .Any}}{{if and $e (eq $i 0x1_0 'a' 1e3)}}{{break}}{{else if 1}}{{template "t" $e}}{{end}}{{end}}""",
                """{{- printf "%+[2]*.3[1]f %#q %x" .F 8 `r` "\xff" | html -}}{{/* c */}}{{with $p := .Pair}}{{$p.Join ":"}}{{index $.Names 1 0}}{{slice $.S 1 3}}{{end}}""",
            ],
            static text =>
            {
                try
                {
                    return SampleData.Render(text).Length > 0;
                }
                catch (TemplateException)
                {
                    return false;
                }
            }
        );

    private static void AssertFails(string error, Func<string> render) =>
        Assert.Contains(error, Assert.Throws<TemplateException>(render).Message, StringComparison.Ordinal);
}
