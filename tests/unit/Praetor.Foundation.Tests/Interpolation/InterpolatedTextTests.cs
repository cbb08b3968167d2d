using Praetor.Foundation.Interpolation;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Foundation.Tests.Interpolation;

public sealed class InterpolatedTextTests
{
    private static readonly InterpolationScope Scope = new(
        new SortedList<string, string>(StringComparer.Ordinal) { ["name.full"] = "web-7", ["seven"] = "7" },
        new SortedList<string, Func<long, string>>(StringComparer.Ordinal) { ["match"] = static n => $"<{n}>" }
    );

    [Theory]
    [InlineData("", "")]
    [InlineData("plain $ text } {", "plain $ text } {")]
    [InlineData("a-${name.full}-b", "a-web-7-b")]
    [InlineData("${ name.full }${match( 1 )}", "web-7<1>")]
    [InlineData("$${name.full}", "${name.full}")]
    [InlineData("${\"quoted \\\" ${match(2)} }\"}", "quoted \" <2> }")]
    [InlineData("${match(seven - 2 * 3)}", "<1>")]
    [InlineData("${(1 + 2) * 3 % 5}", "4")]
    [InlineData("${-seven}", "-7")]
    [InlineData("${name.full == \"web-7\" ? \"yes\" : \"no\"}", "yes")]
    [InlineData("${!(1 < 2) || 3 >= 4 && true}", "false")]
    public void Expressions_are_replaced_by_their_values(string text, string rendered)
    {
        Assert.True(InterpolatedText.TryRender(text, Scope, out var actual, out var fault), fault?.Text);

        Assert.Equal(rendered, actual);
    }

    [Theory]
    [InlineData("${bad", "parse error at 1:6: expected \"}\" but found end of string")]
    [InlineData("\n x${}", "parse error at 2:5: expected expression but found \"}\"")]
    [InlineData("${unknown.var} ${", "parse error at 1:18: expected expression but found end of string")]
    public void Syntax_error_is_rejected_with_its_position(string text, string words)
    {
        Assert.False(InterpolatedText.TryRender(text, Scope, out _, out var fault));

        Assert.Equal(new InterpolationFault(IsSyntax: true, words), fault);
    }

    [Theory]
    [InlineData("${unknown.var}", "1:3: unknown variable accessed: unknown.var")]
    [InlineData("${name.full}${nope(1)}", "1:15: unknown function called: nope")]
    [InlineData("${match(1, 2)}", "1:3: match: expected 1 arguments, got 2")]
    [InlineData("${1 / 0}", "1:6: divide by zero")]
    public void Unknown_variable_or_function_is_rejected_with_its_position(string text, string words)
    {
        Assert.False(InterpolatedText.TryRender(text, Scope, out _, out var fault));

        Assert.Equal(new InterpolationFault(IsSyntax: false, words), fault);
    }

    [Theory]
    [InlineData("${", "(", "1")]
    [InlineData("${", "!", "true")]
    [InlineData("", "${\"", "x")]
    public void Deep_nesting_is_rejected(string begin, string nested, string end)
    {
        var text = begin + string.Concat(Enumerable.Repeat(nested, 100_000)) + end;

        Assert.False(InterpolatedText.TryRender(text, Scope, out _, out var fault));
        Assert.EndsWith("expression nests too deeply", fault.Text, StringComparison.Ordinal);
    }

    [Fact]
    [FuzzTarget(typeof(InterpolatedText))]
    public void Decoder_survives_broken_templates() =>
        DecoderFuzz.RunTexts(
            ["a-${match(seven * 2)}-$${x}", "${\"q ${name.full} \\n\" == name.full ? !(1 < 2) : -3 / 0 % 4}"],
            static text =>
            {
                var isRendered = InterpolatedText.TryRender(text, Scope, out _, out var fault);
                Assert.NotEqual(isRendered, fault is not null);
                return true;
            }
        );
}
