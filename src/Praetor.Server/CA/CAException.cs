using System.Security.Cryptography;
using Praetor.Model.Rpc;

namespace Praetor.Server.CA;

/// <summary>
/// A step of a CA operation has failed. A change to the CA takes up to seven proposals, and this exception aborts the
/// change at the first proposal that fails.
/// </summary>
internal sealed class CAException(RpcError error) : Exception(error.Text)
{
    /// <summary>Rejects an invalid request. Use another code for a failure that is not the request's fault.</summary>
    public CAException(string text)
        : this(RpcError.Invalid(text)) { }

    public CAException(RpcErrorCode code, string text)
        : this(new RpcError(code, text)) { }

    public RpcError Error => error;

    /// <summary>Returns the result's value, or throws its error.</summary>
    public static T GetValueOrThrow<T>(RpcResult<T> result) =>
        result.TryGet(out var value, out var failure) ? value : throw new CAException(failure);

    /// <summary>Runs the steps, and converts a failed step or an unusable key or certificate to an RPC error.</summary>
    public static async ValueTask<RpcResult<T>> CatchAsync<T>(Func<ValueTask<T>> steps)
    {
        try
        {
            return await steps();
        }
        catch (CAException failed)
        {
            return failed.Error;
        }
        catch (CryptographicException unusable)
        {
            return RpcError.Invalid(unusable.Message);
        }
    }
}
