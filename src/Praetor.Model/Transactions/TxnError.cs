using Praetor.Foundation.Wire;

namespace Praetor.Model.Transactions;

/// <summary>Why an operation failed.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record TxnError
{
    // Room for three quoted texts. Some of Consul's errors repeat a name without quotes, and each operation can fail.
    private const int LengthMax = 16 * 1024;

    /// <summary>The position of the failed operation in the request, starting at 0.</summary>
    public int OpIndex { get; init; }

    /// <summary>The error message. A very long message is truncated.</summary>
    public string What
    {
        get;
        init => field = value[..Math.Min(value.Length, LengthMax)];
    } = "";
}
