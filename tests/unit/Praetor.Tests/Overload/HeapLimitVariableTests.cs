using Praetor.Overload;
using Xunit;

namespace Praetor.Tests.Overload;

/// <summary>Bug: the native executable silently ran without a limit if the value had the documented prefix 0x.</summary>
public sealed class HeapLimitVariableTests
{
    private const long Gibibyte = 1L << 30;

    [Theory]
    [InlineData("")]
    [InlineData("40000000")]
    [InlineData("0x40000000")]
    public void Limit_that_is_in_effect_is_accepted(string value) =>
        Assert.Null(HeapLimitVariable.Validate(value, Gibibyte));

    [Theory]
    [InlineData("0x10000000", "DOTNET_GCHeapHardLimit=10000000")]
    [InlineData("512MiB", "DOTNET_GCHeapHardLimit=40000000")]
    public void Error_for_an_ignored_limit_names_the_form_that_works(string value, string form) =>
        Assert.Contains(form, HeapLimitVariable.Validate(value, Gibibyte), StringComparison.Ordinal);
}
