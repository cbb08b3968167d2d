using System.Text;
using Praetor.Files;
using Praetor.Foundation.Files;
using Praetor.Foundation.Limits;
using Praetor.RestClient;

namespace Praetor.Cli.Running;

/// <summary>The data that an argument names, or null and why it cannot be read.</summary>
internal readonly record struct DataOutcome<T>(T? Value, string Error)
    where T : class;

/// <summary>
/// Reads arguments that give data: the data itself, <c>@</c> and a file's name, or <c>-</c> for standard input.
/// </summary>
internal static class DataArgument
{
    public static async Task<DataOutcome<byte[]>> ReadBytesAsync(
        CommandContext context,
        string argument,
        CancellationToken cancellationToken
    ) =>
        argument is "-" or ['@', ..]
            ? await ReadAsync(
                context,
                argument,
                SizeLimits.Files.FileBytes,
                static (bytes, _) => bytes,
                cancellationToken
            )
            : new(Encoding.UTF8.GetBytes(argument), "");

    public static Task<DataOutcome<string>> ReadTextAsync(
        CommandContext context,
        string argument,
        CancellationToken cancellationToken
    ) => ReadTextAsync(context, argument, SizeLimits.Files.FileBytes, cancellationToken);

    public static async Task<DataOutcome<string>> ReadTextAsync(
        CommandContext context,
        string argument,
        int bytesMax,
        CancellationToken cancellationToken
    ) =>
        argument is "-" or ['@', ..]
            ? await ReadAsync(context, argument, bytesMax, UserInput.ToText, cancellationToken)
            : new(argument, "");

    private static async Task<DataOutcome<T>> ReadAsync<T>(
        CommandContext context,
        string source,
        int bytesMax,
        Func<byte[], string, T> convert,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var name = source == "-" ? UserInput.StandardInput : source[1..];
        try
        {
            await using var file = source == "-" ? null : HostFile.OpenRead(name);
            var bytes = await UserInput.ReadBytesAsync(file ?? context.Input, name, bytesMax, cancellationToken);
            return new(convert(bytes, name), "");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return new(null, $"Failed to read file: {FileFailure.Opening(name, failure)}");
        }
    }
}
