package io.binnacle.mvcc.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.mvcc.MvccView;

/** The newest view of a store, as watches get it from a member. One thread publishes, and any may read. */
final class PublishedView implements WatchSource {
    private volatile MvccView view;
    boolean headersFail;
    boolean defragmenting;

    PublishedView(MvccView first) {
        view = first;
    }

    void publish(MvccView next) {
        MvccView before = view;
        view = next;
        before.release();
    }

    @Override
    public MvccView hold() {
        while (true) { // if the view is released before we acquire it, there is a newer one
            MvccView now = view;
            if (now.acquire()) return now;
            assertThat(view).isNotSameAs(now);
        }
    }

    @Override
    public boolean defragmenting() {
        return defragmenting;
    }

    @Override
    public long revision() {
        return view.revision();
    }

    @Override
    public ResponseHeader header(long revision) {
        if (headersFail) throw new IllegalStateException("no header");
        return new ResponseHeader(1, 2, revision, 3);
    }

    @Override
    public Object rights() {
        return this;
    }
}
