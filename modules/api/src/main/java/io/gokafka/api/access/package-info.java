/** The broker's access control, as its plugins see it. The broker decides, and a transport only carries logins and encrypts. */
@NullMarked
package io.gokafka.api.access;

import org.jspecify.annotations.NullMarked;
