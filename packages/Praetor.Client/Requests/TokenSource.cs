namespace Praetor.Client;

/// <summary>A client's ACL token, or the file that contains it. The file is read for each request.</summary>
internal sealed class TokenSource(string? token, string? file)
{
    /// <summary>Equal for two sources that always have the same token.</summary>
    public string? Key => string.IsNullOrEmpty(file) ? token : file;

    public async Task<string?> ReadAsync(CancellationToken cancellationToken)
    {
        if (string.IsNullOrEmpty(file))
        {
            return token;
        }

        try
        {
            var current = (await File.ReadAllTextAsync(file, cancellationToken).ConfigureAwait(false)).Trim();
            // The file is being rewritten. Without a token the request would succeed, with empty lists.
            return current.Length > 0 ? current : throw new IOException($"{file} is empty.");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new PraetorDeniedException($"The token file cannot be read: {failure.Message}", failure);
        }
    }
}
