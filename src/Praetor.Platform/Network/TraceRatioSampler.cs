using System.Buffers.Binary;
using System.Globalization;
using OpenTelemetry.Trace;

namespace Praetor.Platform.Network;

/// <summary>
/// Records a share of all traces, by the right half of their IDs, as the SDKs for Go and Java do. The SDK for .NET
/// decides by the left half, which is zero in IDs of 64 bits and the time in those of X-Ray: it would record all of
/// them, or none.
/// </summary>
internal sealed class TraceRatioSampler(double ratio) : Sampler
{
    /// <summary>
    /// The sampler that <c>OTEL_TRACES_SAMPLER</c> names, if that is one with a ratio; else null, and the SDK chooses.
    /// </summary>
    public static Sampler? FromEnvironment()
    {
        var argument = Environment.GetEnvironmentVariable("OTEL_TRACES_SAMPLER_ARG");
        var sampler = new TraceRatioSampler(
            double.TryParse(argument, CultureInfo.InvariantCulture, out var given) && given is >= 0 and <= 1 ? given : 1
        );
        return Environment.GetEnvironmentVariable("OTEL_TRACES_SAMPLER")?.ToLowerInvariant() switch
        {
            "traceidratio" => sampler,
            "parentbased_traceidratio" => new ParentBasedSampler(sampler),
            _ => null,
        };
    }

    public override SamplingResult ShouldSample(in SamplingParameters samplingParameters)
    {
        Span<byte> id = stackalloc byte[16];
        samplingParameters.TraceId.CopyTo(id);
        return new SamplingResult(ratio == 1 || BinaryPrimitives.ReadUInt64BigEndian(id[8..]) < ratio * ulong.MaxValue);
    }
}
