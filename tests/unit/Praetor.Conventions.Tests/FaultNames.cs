using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>
/// A function that returns null if all is well, and otherwise why not, has one name. CONTRIBUTING.md states it.
/// </summary>
public sealed partial class FaultNames
{
    [Fact]
    public void Function_that_returns_a_validation_error_is_called_Validate()
    {
        var wrong =
            from line in Repository.Lines("src", ".cs")
            let retired = RetiredName().Match(line.Line)
            where retired.Success
            select $"{line.Place}: {retired.Groups[1].Value}; call it Validate..., or Authorize... if it checks permissions";

        Assert.Empty(wrong);
    }

    [GeneratedRegex(
        @"(?:string|Error|Fault)\?>? ((?:Refus|Why|Problem|Obstacle|Conflict|FaultOf|DenialOf)\w*|Check|\w+Fault(?:Of)?)\("
    )]
    private static partial Regex RetiredName();
}
