using Praetor.Files;
using Praetor.Foundation.Text;
using Praetor.Platform.Files;
using Praetor.RestClient;

namespace Praetor.Renderer.Queries;

/// <summary>The content of a local file, which is read again when its size or time has changed.</summary>
/// <param name="path">The path as the template gives it.</param>
/// <param name="sandbox">
/// The directory that must contain the file, checked at each read. Empty for no restriction.
/// </param>
internal sealed class FileQuery(string path, string sandbox)
    : Query(sandbox.Length == 0 ? $"file({path})" : $"file({path}) in {sandbox}", ServerKind.None)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private (long Length, DateTime Written)? _seen;

    /// <summary>
    /// Returns the path to open. With a sandbox, this is the checked path with its symbolic links resolved.
    /// </summary>
    /// <exception cref="ApiException">The file is not below the sandbox, or one of the two does not exist.</exception>
    public string CheckedPath()
    {
        try
        {
            return sandbox.Length == 0 ? path : InSandbox(HostPath.Resolve(path));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ApiException(failure.Message, failure);
        }
    }

    public override async Task<Reading> ReadAsync(Servers servers, ulong index, CancellationToken cancellationToken)
    {
        try
        {
            await using var file = NonBlockingFile.OpenRead(CheckedPath());
            if (sandbox.Length > 0 && HostPath.ResolvePath(file.SafeFileHandle) is { } opened)
            {
                // A part of the path may have become a link since it was checked.
                InSandbox(opened);
            }

            var before = _seen;
            _seen = (file.Length, File.GetLastWriteTimeUtc(file.SafeFileHandle));
            return new Reading(
                _seen == before ? null : await BoundedBytes.ToEndAsync(file, cancellationToken),
                index + 1,
                Interval
            );
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new ApiException(FileFailure.Opening(path, failure), failure);
        }
    }

    public override object? Decode(byte[] body) => GoString.FromBytes(body);

    private string InSandbox(string resolved) =>
        resolved.StartsWith(
            HostPath.Resolve(sandbox).TrimEnd(Path.DirectorySeparatorChar) + Path.DirectorySeparatorChar,
            StringComparison.Ordinal
        )
            ? resolved
            : throw new ApiException($"'{path}' is outside of sandbox");
}
