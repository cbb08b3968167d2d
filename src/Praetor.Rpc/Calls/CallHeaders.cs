using Praetor.Foundation.Wire;

namespace Praetor.Rpc.Calls;

/// <summary>The header that precedes a call's arguments (net/rpc's Request).</summary>
/// <param name="Sequence">The call's number.</param>
/// <param name="Method">The method.</param>
/// <param name="TraceParent">
/// The caller's span if the call is traced, as in W3C's header. net/rpc has no such field, and Go's servers skip fields
/// that they do not know.
/// </param>
internal readonly record struct CallHeader(ulong Sequence, string Method, string? TraceParent = null)
{
    // A W3C traceparent currently has 55 characters. A value above this limit is ignored, because a waiting call keeps
    // its header outside of any memory budget.
    private const int TraceParentLengthMax = 256;

    // Longer than any method name. Longer names are truncated, because the reply repeats an unknown name outside of any
    // memory budget.
    private const int MethodLengthMax = 256;

    public void Write(ref MsgPackWriter writer)
    {
        writer.WriteMapHeader(TraceParent is null ? 2 : 3);
        writer.WriteString(HeaderFields.Sequence);
        writer.WriteUInt64(Sequence);
        writer.WriteString(HeaderFields.Method);
        writer.WriteString(Method);
        if (TraceParent is not null)
        {
            writer.WriteString(HeaderFields.TraceParent);
            writer.WriteString(TraceParent);
        }
    }

    /// <exception cref="WireFormatException">The header is malformed.</exception>
    public static CallHeader Read(ReadOnlySpan<byte> bytes)
    {
        var (_, sequence, method, traceParent, _) = HeaderFields.Read(bytes);
        method = method[..Math.Min(method.Length, MethodLengthMax)];
        return new CallHeader(sequence, method, traceParent?.Length > TraceParentLengthMax ? null : traceParent);
    }
}

/// <summary>The header that precedes a call's result (net/rpc's Response).</summary>
/// <param name="Error">Why the call failed; empty if it succeeded.</param>
/// <param name="Sequence">The call's number.</param>
/// <param name="Method">The call's method.</param>
/// <param name="ErrorCode">
/// The name of the error's code, or null. net/rpc has no such field, and Go's clients skip fields that they do not
/// know.
/// </param>
internal readonly record struct ReplyHeader(string Error, ulong Sequence, string Method, string? ErrorCode = null)
{
    public void Write(ref MsgPackWriter writer)
    {
        writer.WriteMapHeader(ErrorCode is null ? 3 : 4);
        writer.WriteString(HeaderFields.Error);
        writer.WriteString(Error);
        if (ErrorCode is not null)
        {
            writer.WriteString(HeaderFields.ErrorCode);
            writer.WriteString(ErrorCode);
        }

        writer.WriteString(HeaderFields.Sequence);
        writer.WriteUInt64(Sequence);
        writer.WriteString(HeaderFields.Method);
        writer.WriteString(Method);
    }

    /// <exception cref="WireFormatException">The header is malformed.</exception>
    public static ReplyHeader Read(ReadOnlySpan<byte> bytes)
    {
        var (error, sequence, method, _, errorCode) = HeaderFields.Read(bytes);
        return new ReplyHeader(error, sequence, method, errorCode);
    }
}

/// <summary>The fields of both headers.</summary>
internal static class HeaderFields
{
    public const string Error = "Error";
    public const string ErrorCode = "PraetorErrorCode";
    public const string Sequence = "Seq";
    public const string Method = "ServiceMethod";
    public const string TraceParent = "TraceParent";

    public static (string Error, ulong Sequence, string Method, string? TraceParent, string? ErrorCode) Read(
        ReadOnlySpan<byte> bytes
    )
    {
        var reader = new MsgPackReader(bytes);
        var (error, sequence, method, traceParent) = ("", 0UL, "", (string?)null);
        string? errorCode = null;
        for (var left = reader.EnterMap(); left > 0; left--)
        {
            switch (reader.ReadString())
            {
                case Error:
                    error = reader.ReadString();
                    break;
                case ErrorCode:
                    errorCode = reader.ReadString();
                    break;
                case Sequence:
                    sequence = reader.ReadUInt64();
                    break;
                case Method:
                    method = reader.ReadString();
                    break;
                case TraceParent:
                    traceParent = reader.ReadString();
                    break;
                default:
                    reader.Skip();
                    break;
            }
        }

        reader.Leave();
        return (error, sequence, method, traceParent, errorCode);
    }
}
