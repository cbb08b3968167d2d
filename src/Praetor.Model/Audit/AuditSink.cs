using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Audit;

/// <summary>A block <c>audit.sink</c> of the configuration: a file that receives the audit log.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record AuditSink
{
    /// <summary>The block's label, which names the sink in logs.</summary>
    public string Name { get; init; } = "";

    public string Type { get; init; } = "";

    public string Format { get; init; } = "";

    public string DeliveryGuarantee { get; init; } = "";

    /// <summary>A file, a named pipe, <c>/dev/stdout</c> or <c>/dev/stderr</c>.</summary>
    public string Path { get; init; } = "";

    /// <summary>The permissions of new files, in octal; empty for 0600.</summary>
    public string Mode { get; init; } = "";

    /// <summary>The age at which a file is rotated, or 0 for no limit.</summary>
    public GoDuration RotateDuration { get; init; }

    /// <summary>The size at which a file is rotated, or 0 for no limit.</summary>
    public long RotateBytes { get; init; }

    /// <summary>How many rotated files are kept, or 0 to keep all.</summary>
    public int RotateMaxFiles { get; init; }

    /// <summary>Returns the validation error, or null if the sink is valid.</summary>
    public string? Fault() =>
        this switch
        {
            { Type: not ("" or "file") } => "type must be \"file\"",
            { Format: not ("" or "json") } => "format must be \"json\"",
            { DeliveryGuarantee: not ("" or "best-effort") } => "delivery_guarantee must be \"best-effort\"",
            { Path: "" } => "path is missing",
            _ when Mode.Length > 4 || Mode.AsSpan().ContainsAnyExceptInRange('0', '7') =>
                "mode must be octal, such as \"0640\"",
            _ when RotateBytes < 0 || RotateMaxFiles < 0 || RotateDuration.ToTimeSpan() < TimeSpan.Zero =>
                "the rotate_ keys must not be negative",
            // A number without a unit means nanoseconds, so each write would rotate the file and delete an old one.
            _ when RotateDuration.ToTimeSpan() < TimeSpan.FromSeconds(1) && RotateDuration != default =>
                "rotate_duration must be at least a second and have a unit, such as \"24h\"",
            _ => null,
        };
}
