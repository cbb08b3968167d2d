using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Extensions;

/// <summary>The arguments of <c>builtin/aws/lambda</c>, by which callers of a service invoke a function of AWS Lambda.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record LambdaArguments : IExtensionArguments
{
    [FieldName("ARN")]
    public string Arn { get; init; } = "";

    public bool PayloadPassthrough { get; init; }

    /// <summary><c>asynchronous</c>; any other text is synchronous.</summary>
    public string InvocationMode { get; init; } = "";

    public string? Fault() => EnvoyExtensionRules.ListOf(Arn.Length == 0 ? "ARN is required" : null);
}
