namespace Praetor.Platform.AutoJoin;

/// <summary>Limits the pages of a listing, in case a provider always returns a link to another page.</summary>
internal struct PageLimit
{
    // Providers put 500 instances or more on a page.
    private const int PagesMax = 100;

    private int _pages;

    /// <exception cref="AutoJoinException">There are too many pages.</exception>
    public void Next()
    {
        if (++_pages > PagesMax)
        {
            throw new AutoJoinException($"discover: the response has more than {PagesMax} pages");
        }
    }
}
