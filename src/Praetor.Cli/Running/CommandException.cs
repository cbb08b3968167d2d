using Praetor.RestClient;

namespace Praetor.Cli.Running;

/// <summary>Ends a <see cref="Command"/> with a failure. The message is the whole error output.</summary>
public sealed class CommandException(string message) : Exception(message);

/// <summary>Prefixes the error of a request with what the command was doing.</summary>
public static class FailedRequests
{
    public static async Task OrFailAsync(this Task request, string failure)
    {
        try
        {
            await request;
        }
        catch (ApiException rejected)
        {
            throw new CommandException($"{failure}: {rejected.Message}");
        }
    }

    public static async Task<T> OrFailAsync<T>(this Task<T> request, string failure)
    {
        await OrFailAsync((Task)request, failure);
        return await request;
    }
}
