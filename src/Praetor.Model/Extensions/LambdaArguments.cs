using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Extensions;

/// <summary>
/// The arguments of <c>builtin/aws/lambda</c>. Praetor validates and stores them, but cannot apply the extension to a
/// proxy.
/// </summary>
[WireRecord]
[ShapedRecord]
public sealed partial record LambdaArguments : IExtensionArguments
{
    /// <summary>The Amazon Resource Name of the function.</summary>
    [FieldName("ARN")]
    public string Arn { get; init; } = "";

    public bool PayloadPassthrough { get; init; }

    public string InvocationMode { get; init; } = "";

    public string? Fault() => EnvoyExtensionRules.FormatList(Arn.Length == 0 ? "ARN is required" : null);
}
